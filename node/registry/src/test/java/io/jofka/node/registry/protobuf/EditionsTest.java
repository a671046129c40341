package io.jofka.node.registry.protobuf;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.node.registry.format.ParsedSchema;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditionsTest {
    private static String text(String edition, String visibility) {
        return """
            // orders
            edition = "%s";
            option features.field_presence = IMPLICIT;
            message Order {
              reserved gone, lost;
              int32 plain = 1;
              int32 present = 2 [features.field_presence = EXPLICIT, default = 7];
              repeated int32 packed = 3;
              repeated int32 expanded = 4 [features.repeated_field_encoding = EXPANDED];
              Line line = 5 [features.message_encoding = DELIMITED];
              map<string, int32> counts = 6;
              %s message Line { string sku = 1 [features.field_presence = LEGACY_REQUIRED]; }
            }
            """.formatted(edition, visibility);
    }

    @ParameterizedTest
    @CsvSource({"2023,''", "2024,export"})
    void featuresDecideTheEncodingInBothNotations(String edition, String visibility) {
        ParsedSchema text = Protos.schema(text(edition, visibility));
        ParsedSchema descriptor = Protos.schema(text.text("serialized"));
        assertThat(descriptor.canonical(), is(text.canonical()));
        assertThat(descriptor.text(), containsString("reserved gone;"));
        String json = "{'plain':0,'present':0,'packed':[1,2],'expanded':[1,2],'line':{'sku':'a'},'counts':{}}";
        for (ParsedSchema schema : List.of(text, descriptor)) {
            assertThat(Protos.encode(schema, json), is(Protos.hex("0010001a020102200120022b0a01612c")));
            assertThat(Protos.decode(schema, Protos.encode(schema, json)), is(json));
            assertThat(Protos.fault(() -> Protos.encode(schema, "{'line':{}}")), containsString("required"));
        }
    }

    @Test
    void labelsOfOlderSyntaxesAreRejected() {
        assertThat(
                Protos.rejection("edition = '2023'; message M { optional int32 n = 1; }"),
                containsString("field_presence"));
    }
}
