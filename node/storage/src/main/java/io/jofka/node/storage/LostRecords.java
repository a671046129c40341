package io.jofka.node.storage;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchRewriter;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** The batches that take the place of records that no replica has any more. */
public final class LostRecords {
    private LostRecords() {}

    /** A batch without records. It keeps the end of the lost offsets known to followers and readers. */
    public static ByteBuffer placeholder(long offset, int leaderEpoch) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(-1, null, null, List.of());
        return new BatchRewriter(Compression.NONE, -1, InflationLimits.defaults())
                .rewrite(builder.build(offset, leaderEpoch), 0, _ -> false, OptionalLong.empty());
    }

    public static boolean isPlaceholder(BatchHeader header) {
        return header.recordCount() == 0 && !header.hasProducerId() && header.maxTimestampMs() < 0;
    }
}
