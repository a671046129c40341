package io.jofka.node.proxy.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.api.json.JsonText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompactJsonTest {
    private static final ObjectMapper JACKSON = new ObjectMapper();
    private static final int[] CHARACTERS = {
        0, 1, 8, 9, 10, 12, 13, 31, ' ', '"', '/', '\\', 'a', 'u', '{', 0x7f, 0xfc, 0x2028, 0xffff, 0x1f600
    };

    private static String compact(String json) {
        byte[] padded = ("[" + json + "]").getBytes(UTF_8);
        return JsonText.string(CompactJson.of(padded, 1, padded.length - 1));
    }

    @Test
    void everySpellingOfAValueGetsTheBytesThatJacksonWrites() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            Object value = Map.of(text(random), List.of(text(random), random.nextInt(), true, Map.of()));
            String wanted = new String(JACKSON.writeValueAsBytes(value), UTF_8);
            assertThat(compact(JACKSON.writerWithDefaultPrettyPrinter().writeValueAsString(value)), is(wanted));
            assertThat(
                    compact(JACKSON.writer()
                            .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                            .with(JsonWriteFeature.ESCAPE_FORWARD_SLASHES)
                            .without(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                            .writeValueAsString(value)),
                    is(wanted));
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(8), 0, CHARACTERS.length).forEach(i -> text.appendCodePoint(CHARACTERS[i]));
        return text.toString();
    }

    @Test
    void numbersKeepAllTheirDigits() {
        assertThat(compact("[ 1.10, 0.12345678901234567890123, 1e3 ]"), is("[1.10,0.12345678901234567890123,1e3]"));
    }
}
