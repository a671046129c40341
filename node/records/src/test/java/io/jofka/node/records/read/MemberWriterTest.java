package io.jofka.node.records.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberWriterTest {
    private final JsonOut out = new JsonOut(64);
    private final MemberWriter writer = new MemberWriter(out, false, 64, true, false);

    @ParameterizedTest
    @CsvSource({"1, 1", "131071, 256", "131072, 257", "1, 5000", "1, 5500"})
    void theOutputOfADetachedRecordDoesNotReferToItsBatch(int valueBytes, int headers) {
        String value = "v".repeat(valueBytes);
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(0, null, UTF_8.encode(value), Collections.nCopies(headers, new RecordHeader("", null)));
        ByteBuffer batch = builder.build(0, -1);
        LogRecord record = RecordWriter.copyIfLarge(BatchSequence.of(batch, InflationLimits.defaults())
                .iterator()
                .next()
                .iterator()
                .next());
        writer.value(Style.TEXT, Objects.requireNonNull(record.value()), valueBytes);
        writer.headers(record.headers());
        batch.put(0, new byte[batch.limit()]);
        String expected = String.join(",", Collections.nCopies(headers, "{\"name\":\"\"}"));
        assertThat(sent(), is(",\"value\":\"" + value + "\",\"headers\":[" + expected + "]"));
    }

    @Test
    void undoRemovesOnlyTheDeferredMembersOfTheLastRecord() {
        String key = "k".repeat(200_000);
        writer.key(Style.TEXT, UTF_8.encode(key));
        int length = out.raw('}').length();
        out.raw('{');
        writer.key(Style.BASE64, UTF_8.encode(key));
        writer.undo(length);
        assertThat(sent(), is(",\"key\":\"" + key + "\"}"));
    }

    private String sent() {
        StringBuilder text = new StringBuilder();
        writer.send(chunk -> text.append(new String(chunk.array(), 0, chunk.length(), UTF_8)));
        return text.toString();
    }
}
