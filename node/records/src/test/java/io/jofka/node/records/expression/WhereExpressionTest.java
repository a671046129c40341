package io.jofka.node.records.expression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.sim.ResourceCap;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhereExpressionTest {
    private static final String ORDER = """
            {"id":9007199254740993,"price":25.5,"count":4,"name":" Änn LEE","note":null,"at":"2026-01-31T12:00:00Z","a-b":1,"\\u0078":2,
             "big":18446744073709551615,"exact":12345678901234567890123.50,"items":[{"sku":"a","n":1},{"sku":"b"}],"gaps":[null]}""";

    @BeforeAll
    static void loadTheLibraryOutsideTheCaps() {
        WhereExpression.compile("true");
    }

    /** A view into the middle of an array, as in a batch. */
    private static ByteBuffer bytes(String text) {
        byte[] padded = ("[[" + text + "]").getBytes(UTF_8);
        return ByteBuffer.wrap(padded).slice(1, padded.length - 2).position(1);
    }

    private static LogRecord record(@Nullable ByteBuffer value) {
        List<RecordHeader> headers = List.of(
                new RecordHeader("source", bytes("old")),
                new RecordHeader("source", bytes("web")),
                new RecordHeader("no-value", null));
        return new LogRecord(7, Instant.parse("2026-01-31T12:30:00Z").toEpochMilli(), bytes("42"), value, headers);
    }

    private static boolean matches(String expression, @Nullable ByteBuffer value) {
        return WhereExpression.compile(expression).matches(3, record(value), null, null);
    }

    private static String failure(String expression, String value) {
        ExpressionFailure failure =
                ResourceCap.run(() -> assertThrows(ExpressionFailure.class, () -> matches(expression, bytes(value))));
        assertThat(failure.getStackTrace().length, is(0));
        return String.valueOf(failure.getMessage());
    }

    private static String rejection(String expression) {
        Problem problem = ResourceCap.run(
                        () -> assertThrows(ProblemException.class, () -> WhereExpression.compile(expression)))
                .problem();
        assertThat(problem.fault(), is(Fault.INVALID_PARAMETER));
        assertThat(problem.errors().getFirst().pointer(), is("?where"));
        return problem.detail();
    }

    @Test
    void negativeZeroIsZero() {
        assertThat(matches("value.z == 0 && value.z >= 0 && !(value.z < 0)", bytes("{\"z\":-0.0}")), is(true));
    }

    private static String zeros(int count) {
        return "[" + "0,".repeat(count - 1) + "0]";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.price * value.count > 100 && value.price * 2 == 51 && 1 + value.price - 1 == 25.5",
                "value.count == 4.0 && value.count < 4.5 && double(value.count) == 4 && value.count in [1.5, 4.0]",
                "value.count / 8 == 0 && value.count / 8.0 == 0.5 && value.count % 3 == 1",
                "value.id == 9007199254740993 && value.id != 9007199254740992",
                "value.big == 18446744073709551615u && value.big > 1 && value.exact > 1e22",
                "value.note == null && has(value.note) && !has(value.nope) && !has(value.note.x) && value.gaps[0] == null",
                "value['a-b'] == 1 && 'x' in value && !('y' in value) && value != null",
                "value.name.trim().lowerAscii() == 'Änn lee' && value.name.upperAscii().contains('NN')",
                "value.name.matches('(?i)änn') && !matches(value.name, '^LEE') && value.name.endsWith('E')",
                "value.items.exists(i, i.sku == 'a') && value.items.filter(i, has(i.n)).map(i, i.sku + key) == ['a42']",
                "value.items.all(value, size(value.sku) == 1) && size(value) == 12",
                "value.nope > 1 || value.count == 4",
                "value.id == '9007199254740993' && value.id > '999' && value.id != 9007199254740992.0 && key == 42",
                "value.exact == 12345678901234567890123.5 && value.exact > 12345678901234567890123 && -value.exact == -12345678901234567890123.50",
                "'😀' != '12345678901234567890123' && value.big == 18446744073709551615 && value.big != 18446744073709551614",
                "value.price * 0.1 == 2.55 && 19.90 * 100 == 1990 && 1.000000000000000001 > 1 && 3 -.5 == 2.5 && (-1e2) == -100",
                "value.at < '2026-01-31T12:00:00.500Z' && value.at == '2026-01-31T13:00:00+01:00' && value.at > '2026-01'",
                "value.at < timestamp && timestamp > '2026-01-31' && timestamp('2026-01-31T12:00:00') == value.at && '12:30' == '12:30:00'",
                "key == '42' && int(key) == 42 && string(value.count) == '4' && partition == 3 && offset == 7",
                "headers.source == 'web' && headers['no-value'] == null && !('other' in headers)",
                "timestamp > timestamp('2026-01-31T13:00:00+01:00') && timestamp - timestamp(value.at) == duration('30m')",
                "timestamp.getHours('Europe/Berlin') == 13 && timestamp.getFullYear() == 2026 && timestamp > timestamp(0)",
                "type(value) == map && type(value.items) == list && type(key) == string && type(value.price) != int"
            })
    void whatPeopleTypeWorks(String expression) {
        assertThat(matches(expression, bytes(ORDER)), is(true));
        assertThat(matches("!(" + expression + ")", bytes(ORDER).asReadOnlyBuffer()), is(false));
    }

    @Test
    void storedBytesCountAsWithFormatAutoAndDecodedPartsAsJson() {
        assertThat(matches("value == null && !has(value.a)", null), is(true));
        assertThat(matches("value == b'\\xff'", ByteBuffer.wrap(new byte[] {-1})), is(true));
        assertThat(matches("value == [1]", bytes(" [1]\r\n")), is(true));
        for (String text : List.of("", "12", "\"a\"", "[INFO] up", "{\"a\":1} x", "{\"a\":1,\"b\":}")) {
            assertThat(text, matches("value == '" + text + "' && !has(value.a)", bytes(text)), is(true));
        }
        ByteBuffer key = bytes("12");
        assertThat(
                WhereExpression.compile("key == 12 && value == 'a'")
                        .matches(0, record(bytes("x")), key, bytes("\"a\"")),
                is(true));
        assertThat(key, is(bytes("12")));
    }

    @Test
    void onlyNamedFieldsAreNeeded() {
        WhereExpression where = WhereExpression.compile(
                "value != null && value.a.z > 1 && has(value.b) && 'c' in value && value['d'].all(key, key.e)");
        assertThat(where.view(RecordPart.VALUE), is(new JsonView(Set.of("a", "b", "c", "d"), JsonView.Longs.NUMBERS)));
        assertThat(where.uses(RecordPart.VALUE), is(true));
        assertThat(where.uses(RecordPart.KEY), is(false));
        assertThat(
                WhereExpression.compile("key.a == 1 && size(key) > 1")
                        .view(RecordPart.KEY)
                        .fields(),
                is(nullValue()));
        String large = "{\"a\":1,\"b\":" + zeros(400_000) + "}";
        assertThat(matches("value.a == 1", bytes(large)), is(true));
        assertThat(failure("value.b[0] == 1", large), containsString("steps"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            value.totl > 1          | No field 'totl' at column 6.
            value.note.a == 1       | its parent is null
            key.a == 1              | not a JSON object
            value.note > 1          | Cannot apply '>' to null and int at column 12.
            value.name > timestamp  | string and timestamp
            value.name != 1         | string and int
            value.count in ['x']    | int and list
            value.at == '2026-01-31'| a whole day as a range
            value.at <= '2026-01-31'| a whole day as a range
            '2026-01' >= value.at   | a whole day as a range
            timestamp(value.at) <= '2026-01-31' | a whole day as a range
            value.at == '2026-01'   | Cannot compare these times
            value.at == '31 Jan 2026' | Cannot compare these times
            value.at > '31.01.2026' | Cannot compare these times
            value.count             | Expected true or false
            value.items[2] == 1     | out of range
            headers['x'] == 'a'     | No such key at column 8
            value.count.all(i, i)   | Expected a list or map
            value.count / 0 == 1    | by zero
            value.id * value.id > 0 | overflow
            int(value.name) == 1    | 'int' failed
            """)
    void aFailureGivesItsReason(String expression, String reason) {
        assertThat(failure(expression, ORDER), containsString(reason));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                  | column 1
            value.a = 1                         | column 9
            value.a > 1 and key == 'a'          | column 13
            true && total > 1                   | column 9: undeclared reference to 'total'
            offset + 1                          | expected type 'bool'
            partition == '1'                    | column 11: int and string are never equal
            timestamp > timestamp('today')      | 'timestamp' failed at column 22
            key.matches('(')                    | column 13
            key.matches(value.pattern)          | string literal
            key.matches('((a{999}){999}){99}')  | too complex
            value == {'a': 1, 'a': 2}           | key twice
            google.protobuf.BoolValue{}         | column
            """)
    void anInvalidExpressionIsRejectedWithItsPlace(String expression, String reason) {
        assertThat(rejection(expression), containsString(reason));
    }

    @Test
    void anExpressionHasAtMostTwoKibibytes() {
        assertThat(matches("key != '" + "é".repeat(1019) + "a'", null), is(true));
        assertThat(rejection("key != '" + "é".repeat(1020) + "'"), containsString("2048 bytes"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ᲀ", "\\Qᲀ\\E", "\\x{01C80}", "[\\x{100}-\\x{2000}]", "[b-😀]", "[!-\\x41--\\x{2000}]"})
    void patternsThatWouldNeverFinishCompilingAreRejected(String pattern) {
        assertThat(rejection("value.matches(r'(?i)" + pattern + "')"), containsString("too complex"));
        assertThat(matches("value.matches(r'" + pattern + "')", bytes("ᲀ")), is(true));
        assertThat(matches("value.matches(r'(?i)[а-я一-龥]\\x{2028}?')", bytes("Я")), is(true));
    }

    @Test
    void compilingIsBounded() {
        assertThat(rejection("[".repeat(1000) + "]".repeat(1000)), containsString("limit"));
        assertThat(rejection("1+".repeat(1000) + "1>0"), containsString("limit"));
        assertThat(rejection("[1]" + ".map(a,{a:a})".repeat(40) + "==[]"), containsString("must be literals"));
        assertThat(ResourceCap.run(() -> matches("[" + "[],".repeat(670) + "]==[]", null)), is(false));
        assertThat(
                ResourceCap.run(() -> matches("[1]" + ".map(a,[[[[[[[[a]]]]]]]])".repeat(20) + "==[]", null)),
                is(false));
        assertThat(ResourceCap.run(() -> matches("key=='a'||".repeat(200) + "false", null)), is(false));
    }

    @Test
    void aRecordHasTenThousandIterationsInAll() {
        assertThat(matches("size(value.map(i, i + 1)) == 10000", bytes(zeros(10_000))), is(true));
        assertThat(failure("value.all(i, i == 0) || true", zeros(10_001)), containsString("10000 iterations"));
        assertThat(failure("value.all(i, value.all(j, i == j))", zeros(100)), containsString("10000 iterations"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"key|s+s", "bytes(key)|s+s", "value|s+s", "key|[s,s]", "key|{'a':s,'b':s}"})
    void doublingEndsAtTheLimit(String first, String doubled) {
        String expression =
                "[" + first + "].exists(s," + ("[" + doubled + "].exists(s,").repeat(28) + "s!=s" + ")".repeat(29);
        assertThat(failure(expression, "[1]"), containsString("steps"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.text.contains(value.part)",
                "value.text.matches('(a?){300}b')",
                "value.text.upperAscii() == ''",
                "1 in value.list",
                "int(value.text) == 1",
                "1 / i == 1",
                "duration(value.text) > duration('1s')"
            })
    void workInsideAnIterationCountsToo(String test) {
        String value = "{\"text\":\"%s\",\"part\":\"%sb\",\"list\":%s}"
                .formatted("a".repeat(500_000), "a".repeat(250_000), zeros(9000));
        assertThat(failure("value.list.exists(i, " + test + ")", value), containsString("steps"));
    }

    @Test
    void ordinaryExpressionsWorkOnLargeRecords() {
        assertThat(
                matches(
                        "value.lowerAscii().contains('timeout') && value.matches('TIME.*T$')",
                        bytes("x".repeat(1 << 20) + "TIMEOUT")),
                is(true));
        assertThat(matches("type(value) == string", bytes("[".repeat(100_000) + "]".repeat(100_000))), is(true));
    }

    @Test
    void aUnionIsComparedWithAndWithoutItsBranch() {
        WhereExpression where = WhereExpression.compile(
                "value.n == 5 && value.n + 1 == 6 && value.n.int == 5 && value.n == {'int': 5} && value.n != {'long': 5}"
                        + " && !has(value.n.long) && 'int' in value.n && !('long' in value.n) && value['a.B'].n in [5]");
        assertThat(where.matches(0, record(bytes("x")), null, bytes("{ \"a.B\":{\"n\":{ \"int\":5}}}")), is(true));
    }
}
