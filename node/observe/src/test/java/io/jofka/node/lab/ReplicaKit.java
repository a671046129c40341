package io.jofka.node.lab;

import io.jofka.node.common.ReplicaFiles;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.log.DirectoryReplicaFiles;
import io.jofka.node.storage.log.LogDirectory;
import io.jofka.node.storage.log.LogKit;
import java.util.List;
import java.util.Optional;

/** One replica on a simulated disk, for the tests of other packages. */
public final class ReplicaKit {
    public static final TopicPartition PARTITION = LogKit.PARTITION;

    private final LogDirectory directory = new LogKit().open();
    private final Log log = LogKit.log(directory, LogKit.SMALL);

    public ReplicaFiles files() {
        return new DirectoryReplicaFiles(directory);
    }

    /** Appends a batch for each value, and commits the log up to an offset. */
    public void append(long highWatermark, String... values) {
        List.of(values).forEach(value -> LogKit.append(log, 0, 1, value));
        log.integrity().advanceHighWatermark(highWatermark);
    }

    public List<String> damage() {
        return log.integrity().damage().stream().map(DamagedRange::offsets).toList();
    }

    /** Returns all values after the repair. */
    public List<String> repairFrom(ReplicaKit other) {
        LogIntegrity.Source source = offset -> Optional.of(other.log.integrity().copy(offset));
        var _ = log.integrity().repair(List.of(source), false, () -> false);
        return LogKit.values(log);
    }
}
