package io.jofka.sdk.produce;

import io.jofka.sdk.error.JofkaException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the records of a batch that was built before its topic became typed. May block. */
@FunctionalInterface
public interface BatchEncoder {
    /** @param failure why the record cannot be sent */
    record Result(PendingRecord record, @Nullable JofkaException failure) {}

    /** Returns one result for each record, or none if encoding would change nothing. */
    List<Result> encode(String topic, int partition, List<PendingRecord> records);
}
