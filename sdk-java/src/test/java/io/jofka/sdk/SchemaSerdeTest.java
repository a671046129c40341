package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaSerdeTest {
    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex("ff" + hex)).position(1);
    }

    @Test
    void thePositionOfAMessageIsWrittenAsZigzagVarints() {
        assertThat(
                ByteBuffer.wrap(SchemaSerde.protobuf(258, Serde.text(), 0).toBytes("a")), is(bytes("00000001020061")));
        assertThat(
                ByteBuffer.wrap(SchemaSerde.protobuf(1, Serde.text(), 64, 0).toBytes("a")),
                is(bytes("00000000010480010061")));
        assertThrows(
                IllegalArgumentException.class,
                () -> SchemaSerde.protobuf(1, Serde.text()).fromBytes(bytes("0000000001020261")));
    }

    @Test
    void avroIsReadWithTheSchemaThatWroteIt() {
        Serde<String> serde =
                SchemaSerde.avro(1, id -> Serde.of(Serde.text()::toBytes, data -> data.length + " of " + id));
        assertThat(serde.fromBytes(bytes("00000000076162")), is("2 of 7"));
    }

    @Test
    void aGuidIsSkippedAndAMissingPrefixIsAnError() {
        Serde<String> serde = SchemaSerde.json(1, Serde.text());
        assertThat(serde.fromBytes(bytes("01" + "ab".repeat(16) + "7b7d")), is("{}"));
        for (String wrong : List.of("", "000000", "7b7d202020")) {
            assertThrows(IllegalArgumentException.class, () -> serde.fromBytes(bytes(wrong)));
        }
    }
}
