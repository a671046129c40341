package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A store whose flushes run when the simulation decides. */
record ReplicaStore(LogStore inner, FlushQueue forces, UnaryOperator<Log> logs) implements LogStore {
    ReplicaStore(LogStore inner, FlushQueue forces) {
        this(inner, forces, UnaryOperator.identity());
    }

    @Override
    public CompletableFuture<Long> flushSoon(Log log) {
        return forces.flushSoon(log);
    }

    @Override
    public Set<TopicPartition> stored() {
        return inner.stored();
    }

    @Override
    public Log open(TopicPartition partition, LogConfig config) {
        return logs.apply(inner.open(partition, config));
    }

    @Override
    public void remove(TopicPartition partition) {
        inner.remove(partition);
    }

    @Override
    public Path path() {
        return inner.path();
    }

    @Override
    public String offlineReason() {
        return inner.offlineReason();
    }

    @Override
    public long totalBytes() {
        return inner.totalBytes();
    }

    @Override
    public long usableBytes() {
        return inner.usableBytes();
    }

    @Override
    public boolean hasFreeSpace() {
        return inner.hasFreeSpace();
    }

    @Override
    public void exemptFromReserve(Predicate<TopicPartition> partitions) {
        inner.exemptFromReserve(partitions);
    }

    @Override
    public List<TopicPartition> missing() {
        return inner.missing();
    }

    @Override
    public Optional<LogIntegrity> integrity(TopicPartition partition) {
        return inner.integrity(partition);
    }

    /** Values by offset; a control record has a text of its own. */
    static Map<Long, String> records(ByteBuffer batches) {
        Map<Long, String> values = new TreeMap<>();
        for (BatchReader reader : BatchSequence.of(batches, InflationLimits.defaults())) {
            for (LogRecord record : reader) {
                ByteBuffer value = Objects.requireNonNull(record.value());
                values.put(
                        record.offset(),
                        reader.header().isControl()
                                ? "control" + reader.header().producerId() + "-" + record.offset()
                                : StandardCharsets.UTF_8
                                        .decode(value.duplicate())
                                        .toString());
            }
        }
        return values;
    }
}
