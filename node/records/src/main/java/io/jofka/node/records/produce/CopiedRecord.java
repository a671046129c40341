package io.jofka.node.records.produce;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stored record that is produced again, with its key, value and headers and a new timestamp.
 *
 * @param partition of the target; -1 if the key chooses it
 */
public record CopiedRecord(TopicPartition source, LogRecord record, int partition) {
    private static final int IDENTITY_BYTES = 32;

    /** Encodes the source offsets and target partitions, which identify the request for idempotency. */
    static ByteBuffer identity(List<CopiedRecord> records) {
        ByteBuffer out = ByteBuffer.allocate(IDENTITY_BYTES * records.size());
        for (CopiedRecord one : records) {
            UuidBytes.put(out, one.source.topicId());
            out.putInt(one.source.partition()).putLong(one.record.offset()).putInt(one.partition);
        }
        return out.flip();
    }

    /** Throws a problem if the target rejects the record. */
    void addTo(BatchCollector target, int maxJsonDepth) {
        RecordFields fields = new RecordFields();
        fields.clear();
        fields.partition = partition;
        fields.key = input(record.key(), fields.keyInput, maxJsonDepth);
        fields.value = input(record.value(), fields.valueInput, maxJsonDepth);
        record.headers().forEach(header -> fields.header(header.name(), header.value()));
        RecordErrors errors = new RecordErrors();
        target.add(fields, RecordLocation.DOCUMENT, errors);
        if (!errors.isEmpty()) {
            Problem problem = errors.problem();
            throw new ProblemException(Problem.of(
                            problem.fault(),
                            "The record at offset " + record.offset() + " of partition " + source.partition()
                                    + " cannot be copied, so none of its page was. " + problem.detail())
                    .extra(Map.of("partition", source.partition(), "offset", record.offset())));
        }
    }

    private @Nullable ByteBuffer input(@Nullable ByteBuffer stored, PartInput input, int maxJsonDepth) {
        if (stored != null) {
            input.setByContent(stored, record.headers(), maxJsonDepth);
        }
        return stored == null ? null : stored.duplicate();
    }
}
