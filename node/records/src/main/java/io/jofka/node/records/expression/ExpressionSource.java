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
import java.util.List;
import java.util.Set;

/** An expression after its syntax and types have been checked, and the places of its parts for error messages. */
final class ExpressionSource {
    private static final int MAX_BYTES = 2048;
    private static final Set<CelKind> NUMBERS = Set.of(CelKind.INT, CelKind.UINT, CelKind.DOUBLE);

    private final CelSource positions;
    private final CelAbstractSyntaxTree checked;

    ExpressionSource(String text) {
        if (text.getBytes(UTF_8).length > MAX_BYTES) {
            throw problem("is longer than " + MAX_BYTES + " bytes.");
        }
        try {
            CelAbstractSyntaxTree parsed =
                    ExpressionLanguage.COMPILER.parse(text).getAst();
            positions = parsed.getSource();
            CelNavigableAst.fromAst(parsed).getRoot().allNodes().forEach(node -> checkMapKeys(node.expr()));
            checked = ExpressionLanguage.COMPILER.check(parsed).getAst();
        } catch (CelValidationException invalid) {
            CelIssue first = invalid.getErrors().getFirst();
            String hint = first.getMessage().startsWith("undeclared")
                    ? ". The variables are key, value, headers, partition, offset and timestamp"
                    : "";
            throw problem("is invalid at " + place(first.getSourceLocation()) + ": "
                    + ExpressionLanguage.plainNames(first.getMessage()) + hint + ".");
        }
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

    /** The end of a message about this part. */
    String at(CelExpr expr) {
        return " at "
                + place(positions
                        .getOffsetLocation(positions.getPositionsMap().getOrDefault(expr.id(), 0))
                        .orElse(CelSourceLocation.NONE));
    }

    private static String place(CelSourceLocation location) {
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
