package io.jofka.node.broker.replica;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.storage.log.LogDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Adapts a {@link LogDirectory} to the broker. Thread-safe. The caller opens and closes the directory. */
public record DirectoryStore(LogDirectory directory) implements LogStore {
    @Override
    public Set<TopicPartition> stored() {
        return directory.list();
    }

    @Override
    public Log open(TopicPartition partition, LogConfig config) {
        return directory.contains(partition) || directory.isMissing(partition)
                ? directory.openLog(partition, config)
                : directory.createLog(partition, config);
    }

    @Override
    public void remove(TopicPartition partition) {
        directory.removeLog(partition);
    }

    @Override
    public CompletableFuture<Long> flushSoon(Log log) {
        return directory.flushAsync(log);
    }

    @Override
    public Path path() {
        return directory.path();
    }

    @Override
    public String offlineReason() {
        return directory
                .offline()
                .map(StorageFailure::getMessage)
                .map(String::valueOf)
                .orElse("");
    }

    @Override
    public long totalBytes() {
        return directory.totalBytes();
    }

    @Override
    public long usableBytes() {
        return directory.usableBytes();
    }

    @Override
    public boolean hasFreeSpace() {
        return directory.hasFreeSpace();
    }

    @Override
    public void exemptFromReserve(Predicate<TopicPartition> partitions) {
        directory.exemptFromReserve(partitions);
    }

    @Override
    public List<TopicPartition> missing() {
        return directory.missing();
    }

    @Override
    public Optional<LogIntegrity> integrity(TopicPartition partition) {
        return directory.integrity(partition);
    }
}
