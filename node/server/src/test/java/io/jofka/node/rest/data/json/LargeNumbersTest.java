package io.jofka.node.rest.data.json;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeNumbersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1712238412889623555                           | "1712238412889623555"
        {"a":[-9007199254740992, 9007199254740991]}   | {"a":["-9007199254740992", 9007199254740991]}
        [1712238412889623.55,0.30000000000000004,1e3] | ["1712238412889623.55",0.30000000000000004,1e3]
        ["\\"1712238412889623555\\\\",true,null]      | ["\\"1712238412889623555\\\\",true,null]
        [1e-99999999999999,1.0000000000e999]          | ["1e-99999999999999","1.0000000000e999"]
        """)
    void onlyNumbersThatJavaScriptWouldChangeBecomeStrings(String json, String expected) {
        byte[] bytes = ("x" + json + "9").getBytes(StandardCharsets.UTF_8);
        assertThat(
                StandardCharsets.UTF_8
                        .decode(LargeNumbers.quoted(bytes, 1, bytes.length - 1))
                        .toString(),
                is(expected));
    }
}
