package io.jofka.node.links.kafka;

import java.nio.ByteBuffer;

/** What one partition of a copy asks its source, and where the response goes. */
public interface SourceRequest {
    SourcePartition source();

    /** Empty if the source has no topic ids. */
    String sourceTopicId();

    /** The offset to fetch, or a negative number to ask for the start offset. */
    long offset();

    /** @param askedMs the wall time at which the request was sent */
    void fetched(ByteBuffer batches, long highWatermark, long start, long askedMs);

    void outOfRange();

    void startFound(long start);

    /** The next response may come from another log. */
    void interrupted(String reason);
}
