package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import java.util.List;

/** Prints pages of records. */
interface RecordOutput extends AutoCloseable {
    /** What comes before the first record of this topic. */
    default byte[] heading(String topic) {
        return new byte[0];
    }

    byte[] bytes(List<ConsumerRecord<byte[], byte[]>> records);

    @Override
    default void close() {}
}
