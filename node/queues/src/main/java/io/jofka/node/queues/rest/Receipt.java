package io.jofka.node.queues.rest;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.rest.data.exchange.TokenCodec;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Names one delivery of a record. It grants no right. */
record Receipt(long queue, TopicPartition partition, long offset, long lockId) {
    private static final byte KIND = 5;
    private static final int MAX_BYTES = 56;

    String text() {
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES).put(KIND);
        TokenCodec.putVarlong(out, queue);
        TokenCodec.putVarlong(UuidBytes.put(out, partition.topicId()), partition.partition());
        TokenCodec.putVarlong(out, offset);
        return TokenCodec.encode(out.putLong(lockId));
    }

    /** Empty if the text is not a receipt. */
    static Optional<Receipt> parse(String text) {
        return TokenCodec.read(
                text,
                KIND,
                in -> new Receipt(
                        TokenCodec.readVarlong(in),
                        new TopicPartition(UuidBytes.get(in), TokenCodec.readVarint(in)),
                        TokenCodec.readVarlong(in),
                        in.getLong()));
    }
}
