package io.jofka.node.rest.data.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.json.JsonText;
import io.jofka.api.json.Swar;
import io.jofka.api.json.Utf8;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FastPathsTest {
    @Test
    void textIsFoundAtTheEdgesOfBlocksAndOfTheRange() {
        for (String text : List.of("n", "needle", "n\u00e9edle in a haystack")) {
            for (int at = 2 * Swar.BLOCK - 40; at < 2 * Swar.BLOCK + 40; at++) {
                for (int after : List.of(0, 1, Swar.BLOCK)) {
                    byte[] bytes = ("x".repeat(at) + text + "x".repeat(after)).getBytes(ISO_8859_1);
                    byte[] wanted = text.getBytes(ISO_8859_1);
                    assertThat(Swar.indexOf(bytes, 3, bytes.length, wanted), is(at));
                    assertThat(Swar.indexOf(bytes, 3, at + wanted.length - 1, wanted), is(-1));
                }
            }
        }
    }

    @Test
    void oneInvalidByteIsNoticedAnywhere() {
        for (int length = 1; length < 40; length++) {
            for (int at = 0; at < length + 2; at++) {
                byte[] bytes = new byte[length + 2];
                bytes[at] = -1;
                assertThat(Utf8.isValid(bytes, 1, 1 + length), is(at == 0 || at > length));
            }
        }
    }

    @Test
    void numbersAreRoundedAsByTheJdk() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100_000; i++) {
            String number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-2, 20))
                    .toString();
            assertThat(
                    number,
                    JsonText.realNumber(number.getBytes(ISO_8859_1), 0, number.length()),
                    is(Double.parseDouble(number)));
        }
    }

    @Test
    void bracketsMustMatchAtEveryDepth() {
        byte[] json = ("[[{\"a\":".repeat(70) + "1" + "}]]".repeat(70)).getBytes(ISO_8859_1);
        assertThat(JsonText.isJson(json, 0, json.length, 210), is(true));
        for (int at = json.length - 210; at < json.length; at++) {
            byte[] wrong = json.clone();
            wrong[at] = (byte) (json[at] == '}' ? ']' : '}');
            assertThat(JsonText.isJson(wrong, 0, wrong.length, 210), is(false));
        }
    }
}
