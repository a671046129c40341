package io.jofka.node.records.expression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.checker.CelStandardDeclarations.StandardFunction;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.NullValue;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.sim.Seeds;
import io.jofka.node.rest.ProblemException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random expressions give what the CEL library's own interpreter gives. They do not compare unlike types, for which Jofka has its own rules. */
class ExpressionOracleTest {
    private static final Cel CEL = CelFactory.plannerCelBuilder()
            .setOptions(CelOptions.current()
                    .enableHeterogeneousNumericComparisons(true)
                    .build())
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar("value", SimpleType.DYN)
            .build();
    private static final String JSON =
            "{\"i\":2,\"d\":2.0,\"s\":\"ab\",\"b\":true,\"n\":null,\"l\":[0,1,2],\"m\":{\"ab\":1,\"i\":\"x\"}}";
    private static final Map<String, Object> VALUE = Map.of(
            "i",
            2L,
            "d",
            2.0,
            "s",
            "ab",
            "b",
            true,
            "n",
            NullValue.NULL_VALUE,
            "l",
            List.of(0L, 1L, 2L),
            "m",
            Map.of("ab", 1L, "i", "x"));

    /** Rules for a Boolean, an Integer, Text, a List and Anything. The first three of each end the recursion. */
    private static final Map<Character, List<String>> GRAMMAR = Map.of(
            'B',
                    List.of(
                            "value.b",
                            "has(value.z)",
                            "'n' in value",
                            "B && B",
                            "B || B",
                            "!B",
                            "B ? B : B",
                            "I == I",
                            "T != T",
                            "L == L",
                            "A != value.n",
                            "I < I",
                            "I >= value.d",
                            "I in L",
                            "T in value.m",
                            "L.exists(x, B)",
                            "L.all(x, B)",
                            "L.exists_one(x, B)",
                            "value.m.exists(y, y == T)",
                            "T.contains(T)",
                            "T.matches('b$')",
                            "type(A) == type(A)",
                            "T > T",
                            "B > A"),
            'I',
                    List.of(
                            "x",
                            "value.i",
                            "1",
                            "I + I",
                            "I / I",
                            "I * I",
                            "I % I",
                            "-I",
                            "size(L)",
                            "L[I]",
                            "int(value.m[T])",
                            "value.z",
                            "int(A)"),
            'T', List.of("value.s", "'i'", "value['m'].i", "T + T", "string(I)", "B ? T : T"),
            'L', List.of("value.l", "[]", "[x]", "[I, I]", "L + L", "L.map(x, I)", "L.filter(x, B)", "L.map(y, B, y)"),
            'A', List.of("value.n", "value.d", "value", "B", "I", "T", "L", "{'ab': I, 'i': T}", "value[T]"));

    private static String generate(char symbol, int depth, Random random) {
        List<String> rules = GRAMMAR.get(symbol);
        if (rules == null) {
            return String.valueOf(symbol);
        }
        return rules.get(random.nextInt(depth == 0 ? 3 : rules.size()))
                .chars()
                .mapToObj(next -> generate((char) next, depth - 1, random))
                .collect(Collectors.joining("", symbol == 'B' ? "(" : "dyn(", ")"));
    }

    @Test
    void theLibraryAgrees() {
        Seeds.of(400, 4_231_940_818L).forEach(seed -> {
            String text = "[0].all(x, " + generate('B', 3, new Random(seed)) + ")";
            LogRecord record = new LogRecord(0, 0, null, UTF_8.encode(JSON), List.of());
            try {
                assertThat(text, WhereExpression.compile(text).matches(0, record, null, null), is(expected(text)));
            } catch (ExpressionFailure failure) {
                assertThat(text + ": " + failure, expected(text), is("fails"));
            } catch (ProblemException constantPartFails) {
                assertThat(text, constantPartFails.problem().detail(), startsWith("'where' is invalid: "));
            }
        });
    }

    private static Object expected(String text) {
        try {
            return CEL.createProgram(CEL.compile(text).getAst()).eval(Map.of("value", VALUE));
        } catch (CelEvaluationException failure) {
            return "fails";
        } catch (CelValidationException invalid) {
            throw new AssertionError(invalid);
        }
    }

    @Test
    void everyStandardFunctionHasItsCode() {
        Set<String> planned = Set.of("_?_:_", "_&&_", "_||_", "_[_]", "matches", "@not_strictly_false");
        Arrays.stream(StandardFunction.values())
                .map(StandardFunction::functionDecl)
                .filter(function ->
                        !planned.contains(function.name()) && !function.name().startsWith("__"))
                .flatMap(function -> function.overloads().stream())
                .forEach(overload -> assertThat(
                        ExpressionLanguage.overload(overload.overloadId()).getArgTypes(),
                        hasSize(overload.parameterTypes().size())));
    }
}
