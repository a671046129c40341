package io.jofka.node.links.machine;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.links.proto.LinkedTopicRow;
import java.nio.ByteBuffer;
import java.util.List;

/** What the owner of a {@link CopyMachine} does after a response of the source. */
public sealed interface CopyStep {
    CopyStep NOTHING = new Nothing();

    record Nothing() implements CopyStep {}

    /**
     * Append the batches, and report the success to {@link CopyMachine#appended}.
     *
     * @param expired offsets before the batches whose records the source deleted before they were copied
     */
    record Append(ByteBuffer batches, List<SourceBatch> parsed, long expired) implements CopyStep {
        public List<BatchHeader> headers() {
            return parsed.stream().map(SourceBatch::header).toList();
        }
    }

    /** The response was damaged, and the same request may succeed later. */
    record Retry(String detail) implements CopyStep {}

    /** Stop copying the topic, and keep its records. */
    record Stop(LinkedTopicRow.State state, String detail) implements CopyStep {}
}
