package io.jofka.node.broker.replica;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.LogIntegrity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The log directory as the broker sees it. Thread-safe; every method may throw {@code StorageFailure}. */
public interface LogStore extends FlushQueue {
    /** The partitions on disk, open or not. */
    Set<TopicPartition> stored();

    /** Opens the log; recovers or creates it if necessary. A partition can be open only once at a time. */
    Log open(TopicPartition partition, LogConfig config);

    /** Deletes the files of a log that is not open. */
    void remove(TopicPartition partition);

    /** The logs whose folders were gone at the start. Opening one returns a damaged log, removing it forgets it. */
    List<TopicPartition> missing();

    /** For a log that has been opened, even if it is closed again; empty for others. */
    Optional<LogIntegrity> integrity(TopicPartition partition);

    Path path();

    /** Why the directory is offline; empty while it is online. */
    String offlineReason();

    long totalBytes();

    long usableBytes();

    /** Whether the disk has space for records. */
    boolean hasFreeSpace();

    /** Lets these partitions use a part of the space that other records leave free. */
    void exemptFromReserve(Predicate<TopicPartition> partitions);
}
