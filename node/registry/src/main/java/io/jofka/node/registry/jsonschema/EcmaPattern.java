package io.jofka.node.registry.jsonschema;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import com.networknt.schema.regex.RegularExpression;
import io.jofka.node.common.PatternExpansion;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A regular expression in ECMAScript's syntax, matched by RE2/J in linear time. */
final class EcmaPattern implements RegularExpression {
    private static final int MAX_PARTS = 5_000;
    private static final String ALL = "\0-" + Character.toString(Character.MAX_CODE_POINT);
    private static final String SPACE = "\t-\r \u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000\ufeff";
    private static final String NO_SPACE = "\0-\b\016-\037!-\u009f\u00a1-\u167f\u1681-\u1fff\u200b-\u2027\u202a-\u202e"
            + "\u2030-\u205e\u2060-\u2fff\u3001-\ufefe\uff00-" + Character.toString(Character.MAX_CODE_POINT);
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(?:u[dD][89abAB][[:xdigit:]]{2}\\\\u[[:xdigit:]]{4}"
            + "|u[[:xdigit:]]{4}|[ux]\\{[[:xdigit:]]{1,6}\\}|c[a-zA-Z]|[pP]\\{[\\w=]+\\}|.|$)");
    private static final Pattern GROUP = Pattern.compile("\\((?:\\?:|\\?P?<\\w+>)?");
    private static final Map<String, String> CATEGORIES = Map.of(
            "Letter",
            "L",
            "Lowercase_Letter",
            "Ll",
            "Uppercase_Letter",
            "Lu",
            "Mark",
            "M",
            "Number",
            "N",
            "Decimal_Number",
            "Nd",
            "digit",
            "Nd",
            "Punctuation",
            "P",
            "Symbol",
            "S",
            "Separator",
            "Z");

    /** A program can be a thousand times the size of its text, by which caches weigh a schema, so it may be collected. */
    private static final class Condition {
        private final String expression;
        private final boolean found;
        private volatile SoftReference<@Nullable Pattern> program = new SoftReference<>(null);

        Condition(String expression, boolean found) {
            this.expression = expression;
            this.found = found;
        }

        Pattern pattern() {
            Pattern pattern = program.get();
            if (pattern == null) {
                pattern = Pattern.compile(expression);
                program = new SoftReference<>(pattern);
            }
            return pattern;
        }
    }

    private final String source;
    private final List<Condition> conditions = new ArrayList<>();
    private @Nullable String problem;
    private int instructions;
    private int at;
    private boolean alternatives;

    EcmaPattern(String source) {
        this.source = source;
        try {
            require(source.length() <= 2 * MAX_PARTS, "it is too large");
            // A lookahead at the start of the text, as zod and pydantic write them, is just one more pattern.
            String flags = take("(?i)") ? "(?i)" : "";
            String anchor = take("^") ? "^" : "";
            while (!anchor.isEmpty() && (source.startsWith("(?=", at) || source.startsWith("(?!", at))) {
                boolean positive = source.startsWith("(?=", at);
                at += 3;
                add(flags + "^(?:" + translate() + ")", positive);
                require(take(")"), "missing closing )");
            }
            String rest = translate();
            require(at == source.length(), "unexpected )");
            require(conditions.isEmpty() || !alternatives, "a lookahead must apply to all alternatives");
            add(flags + (conditions.isEmpty() ? anchor + rest : "^(?:" + rest + ")"), true);
        } catch (PatternSyntaxException e) {
            problem = "The pattern " + JsonTree.abbreviate(source) + " cannot be used: "
                    + e.getDescription().replace("invalid repeat count", "a repeat count is invalid or above 1000")
                    + ".";
        }
    }

    /** Why it cannot be matched, if so. */
    @Nullable
    String problem() {
        return problem;
    }

    int instructions() {
        return instructions;
    }

    @Override
    public boolean matches(String text) {
        if (problem != null) {
            throw new InvalidValue(problem);
        }
        for (Condition condition : conditions) {
            if (condition.pattern().matcher(text).find() != condition.found) {
                return false;
            }
        }
        return true;
    }

    boolean matches(String text, StepBudget steps) {
        steps.match(text, instructions);
        return matches(text);
    }

    private void add(String expression, boolean found) {
        require(
                !PatternExpansion.exceeds(expression, MAX_PARTS - instructions),
                "it is too large with its repetitions written out");
        Condition condition = new Condition(expression, found);
        instructions += condition.pattern().programSize();
        conditions.add(condition);
    }

    /** Translates up to the end of the current group. */
    private String translate() {
        StringBuilder out = new StringBuilder();
        alternatives = false;
        int depth = 0;
        while (at < source.length() && (depth > 0 || source.charAt(at) != ')')) {
            char c = source.charAt(at);
            if (c == '\\') {
                out.append(escape(false));
            } else if (take("[")) {
                out.append(characterClass());
            } else if (c == '(') {
                token(GROUP);
                require(
                        !take("?"),
                        "flags and lookaround are not supported, except for lookahead after a leading ^, and a leading (?i)");
                out.append("(?:");
                depth++;
            } else {
                alternatives |= c == '|' && depth == 0;
                depth -= c == ')' ? 1 : 0;
                out.append(c == '.' ? "[^\n\r\u2028\u2029]" : String.valueOf(c));
                at++;
            }
        }
        return out.toString();
    }

    private String characterClass() {
        boolean negated = take("^");
        if (take("]")) {
            return (negated ? "[" : "[^") + ALL + "]";
        }
        StringBuilder out = new StringBuilder(negated ? "[^" : "[");
        while (!take("]")) {
            require(at < source.length(), "missing closing ]");
            if (source.charAt(at) == '\\') {
                boolean set = isSet(at);
                out.append(escape(true)).append(set && take("-") ? "\\-" : "");
            } else {
                char c = source.charAt(at++);
                out.append(c == '[' || (c == '-' && isSet(at)) ? "\\" : "").append(c);
            }
        }
        return out.append(']').toString();
    }

    /** Whether an escape for many characters is there; a hyphen beside it is no range. */
    private boolean isSet(int index) {
        return index + 1 < source.length()
                && source.charAt(index) == '\\'
                && "dDsSwWpP".indexOf(source.charAt(index + 1)) >= 0;
    }

    private String escape(boolean inClass) {
        String escape = token(ESCAPE);
        require(escape.length() > 1, "it ends with a backslash");
        char kind = escape.charAt(1);
        require("123456789kQ".indexOf(kind) < 0, "backreferences and \\Q are not supported");
        String argument = escape.substring(2).replace("{", "").replace("}", "");
        if (kind == 's' || kind == 'S') {
            String set = kind == 's' ? SPACE : NO_SPACE;
            return inClass ? set : "[" + set + "]";
        }
        if (argument.isEmpty()) {
            return kind == 'b' && inClass ? "\b" : escape;
        }
        return switch (kind) {
            case 'c' -> Character.toString(argument.charAt(0) % 32);
            case 'u', 'x' ->
                Stream.of(argument.split("\\\\u", -1)).map(EcmaPattern::literal).collect(Collectors.joining());
            case 'p', 'P' -> {
                String name = argument.substring(argument.indexOf('=') + 1);
                yield "\\" + kind + "{" + CATEGORIES.getOrDefault(name, name) + "}";
            }
            default -> escape;
        };
    }

    private static String literal(String hex) {
        int code = Integer.parseInt(hex, 16);
        require(Character.isValidCodePoint(code), "invalid code point");
        return code < 128 ? String.format(Locale.ROOT, "\\x%02x", code) : Character.toString(code);
    }

    private String token(Pattern pattern) {
        Matcher token = pattern.matcher(source);
        require(token.find(at), "invalid syntax");
        at = token.end();
        return token.group();
    }

    private boolean take(String text) {
        boolean found = source.startsWith(text, at);
        at += found ? text.length() : 0;
        return found;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new PatternSyntaxException(problem);
        }
    }
}
