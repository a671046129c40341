package io.jofka.node.records.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An expression after its syntax and types have been checked, and the places of its parts for error messages. */
final class ExpressionSource {
    private static final int MAX_BYTES = 2048;
    private static final Set<CelKind> NUMBERS = Set.of(CelKind.INT, CelKind.UINT, CelKind.DOUBLE);

    private static final Pattern NUMBER =
            Pattern.compile("[-\\s]*+((?:\\d*+\\.)?\\d++(?:[eE][+-]?\\d{1,3}+)?)(?![\\deE])");

    /** Strings are matched so that their content stays as it is. */
    private static final Pattern LARGE_INTEGER =
            Pattern.compile("\\b[bB]?[rR](?:\"[^\"]*+\"|'[^']*+')|(?s:\"{3}.*?\"{3}|'{3}.*?'{3})"
                    + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|(?<![\\w.])(-?\\d{19,}+)(?![\\w.])");

    /** JSON escapes a character beyond U+FFFF as a pair, which CEL rejects. */
    private static final Pattern SURROGATES =
            Pattern.compile("\\\\\\\\|\\\\u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})");

    private final String text;
    private final CelSource positions;
    private final CelAbstractSyntaxTree checked;

    ExpressionSource(String text) {
        this.text = SURROGATES.matcher(text).replaceAll(ExpressionSource::asCodePoint);
        if (text.getBytes(UTF_8).length > MAX_BYTES) {
            throw problem("is longer than " + MAX_BYTES + " bytes.");
        }
        try {
            CelAbstractSyntaxTree parsed = ExpressionLanguage.COMPILER
                    .parse(LARGE_INTEGER.matcher(this.text).replaceAll(ExpressionSource::asFraction))
                    .getAst();
            positions = parsed.getSource();
            CelNavigableAst.fromAst(parsed).getRoot().allNodes().forEach(node -> checkMapKeys(node.expr()));
            checked = ExpressionLanguage.COMPILER.check(parsed).getAst();
        } catch (CelValidationException invalid) {
            CelIssue first = invalid.getErrors().getFirst();
            String hint = first.getMessage().startsWith("undeclared")
                    ? ". The variables are key, value, headers, partition, offset and timestamp"
                    : "";
            throw problem("is invalid at " + formatLocation(first.getSourceLocation()) + ": "
                    + ExpressionLanguage.plainNames(first.getMessage()) + hint + ".");
        }
    }

    private static String asCodePoint(MatchResult found) {
        return found.group(1) == null
                ? "$0"
                : "\\\\U%08x".formatted(Character.toCodePoint((char) Integer.parseInt(found.group(1), 16), (char)
                        Integer.parseInt(found.group(2), 16)));
    }

    /** The parser rejects integers beyond 64 bits. It gets a fraction of the same length, whose digits {@link #decimal} restores. */
    private static String asFraction(MatchResult found) {
        String digits = found.group(1);
        return digits == null || new BigInteger(digits).bitLength() < Long.SIZE
                ? "$0"
                : digits.substring(0, 2) + "." + digits.substring(3);
    }

    /** A literal of the type double, with all digits that were written. */
    Number decimal(CelExpr literal) {
        double parsed = literal.constant().doubleValue();
        Matcher written = NUMBER.matcher(text)
                .region(
                        text.offsetByCodePoints(0, positions.getPositionsMap().getOrDefault(literal.id(), 0)),
                        text.length());
        if (!written.lookingAt()) {
            return parsed;
        }
        BigDecimal exact = new BigDecimal(written.group(1));
        return Decimals.narrow(parsed < 0 ? exact.negate() : exact);
    }

    /** Each {@code .map(a, {a: a})} would double the size of a type in the checker. */
    private void checkMapKeys(CelExpr expr) {
        for (CelExpr.CelMap.Entry entry : expr.mapOrDefault().entries()) {
            if (entry.key().getKind() != CelExpr.ExprKind.Kind.CONSTANT) {
                throw invalid(entry.key(), "the keys of a map must be literals");
            }
        }
    }

    void checkComparable(CelExpr comparison) {
        CelType left =
                checked.getTypeOrThrow(comparison.call().args().getFirst().id());
        CelType right =
                checked.getTypeOrThrow(comparison.call().args().getLast().id());
        List<CelKind> kinds = List.of(left.kind(), right.kind());
        if (left.kind() != right.kind() && !kinds.contains(CelKind.DYN) && !NUMBERS.containsAll(kinds)) {
            throw invalid(
                    comparison,
                    ExpressionLanguage.plainNames(left.name() + " and " + right.name() + " are never equal"));
        }
    }

    CelExpr root() {
        return checked.getExpr();
    }

    /** The overloads that the types of a call's arguments allow. */
    List<String> overloadIds(CelExpr call) {
        return checked.getReferenceOrThrow(call.id()).overloadIds();
    }

    /** The location of a subexpression, as a suffix for error messages. */
    String at(CelExpr expr) {
        return " at "
                + formatLocation(positions
                        .getOffsetLocation(positions.getPositionsMap().getOrDefault(expr.id(), 0))
                        .orElse(CelSourceLocation.NONE));
    }

    private static String formatLocation(CelSourceLocation location) {
        return (location.getLine() > 1 ? "line " + location.getLine() + ", " : "") + "column "
                + Math.max(1, location.getColumn() + 1);
    }

    ProblemException invalid(CelExpr expr, String reason) {
        return problem("is invalid" + at(expr) + ": " + reason + ".");
    }

    static ProblemException problem(String predicate) {
        return ProblemException.at(Fault.INVALID_PARAMETER, "?where", "'where' " + predicate);
    }
}
