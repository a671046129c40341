package io.jofka.node.links.copy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.links.machine.CopyStep;
import io.jofka.node.links.machine.SourceBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForeignSchemasTest {
    private static final ForeignSchemas SEVEN = new ForeignSchemas(Set.of(7));

    private static ByteBuffer named(int id, int size) {
        return ByteBuffer.allocate(size).putInt(1, id);
    }

    private static ByteBuffer batch(
            long offset, @Nullable ByteBuffer key, @Nullable ByteBuffer value, RecordHeader... headers) {
        BatchBuilder builder = new BatchBuilder(Compression.GZIP, -1);
        builder.append(0, key, value, List.of(headers));
        return builder.build(offset, -1);
    }

    private static CopyStep.Append append(ByteBuffer... batches) {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        List<SourceBatch> parsed = new ArrayList<>();
        for (ByteBuffer batch : batches) {
            parsed.add(SourceBatch.read(batch, batch.position()));
            all.put(batch);
        }
        return new CopyStep.Append(all.flip(), parsed, 0);
    }

    @Test
    void theBatchesBeforeAForeignIdAreCopied() {
        assertThat(
                SEVEN.limit(append(batch(0, null, named(8, 6)), batch(1, null, named(7, 6)))),
                is(append(batch(0, null, named(8, 6)))));
        assertThat(SEVEN.limit(append(batch(1, null, named(7, 6)))).toString(), containsString("names schema 7"));
    }

    @Test
    void keysAndHeadersNameSchemasButNumbersDoNot() {
        assertThat(SEVEN.limit(append(batch(0, named(7, 6), null))), instanceOf(CopyStep.Retry.class));
        RecordHeader header = new RecordHeader("__value_schema_id", named(7, 5));
        assertThat(SEVEN.limit(append(batch(0, null, named(0, 5), header))), instanceOf(CopyStep.Retry.class));
        assertThat(SEVEN.limit(append(batch(0, named(7, Long.BYTES), null))), instanceOf(CopyStep.Append.class));
    }
}
