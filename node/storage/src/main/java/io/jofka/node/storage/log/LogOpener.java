package io.jofka.node.storage.log;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogConfig;
import java.io.IOException;
import java.util.Map;

/** Opens a log from its state in the checkpoint or, if that cannot be trusted, by {@link LogRecovery}, and reports what it has lost. */
record LogOpener(LogContext context) {
    private static final System.Logger LOG = System.getLogger(LogDirectory.class.getName());

    SegmentLog open(TopicPartition partition, LogTable.Entry entry, LogConfig config) {
        LogPaths paths = new LogPaths(context, partition);
        LogState state = entry.state();
        SegmentLog log = ensureDirectory(paths)
                        && entry.trusted()
                        && state != null
                        && state.clean()
                        && !hasSwap(paths, config, state)
                ? SegmentLog.fromState(paths, config, state)
                : new LogRecovery(paths, config, state).recover();
        log.internals().restoreTruncationMarker(entry.truncationMarker());
        report(log);
        return log;
    }

    /** Returns false if the folder was missing. */
    private boolean ensureDirectory(LogPaths paths) {
        try {
            if (context.disk().exists(paths.directory())) {
                return true;
            }
            context.disk().createDirectories(paths.directory());
            context.disk().flushDirectory(context.root());
            return false;
        } catch (IOException failure) {
            throw paths.writeFailed("create the folder", failure);
        }
    }

    /**
     * Whether a compaction was left unfinished because the disk was full. Only earlier versions mark such a log as
     * clean. Skips logs that were never compacted.
     */
    private static boolean hasSwap(LogPaths paths, LogConfig config, LogState state) {
        try {
            return (config.compact() || state.cleanedTo() > 0)
                    && new SwapRecovery(paths, config.indexIntervalBytes()).isDue();
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("the files of " + paths.partition(), failure);
        }
    }

    private void report(SegmentLog log) {
        Log.RecoveryReport report = log.recovery();
        if (report.damagedAt() >= 0 || report.cutBytes() > 0) {
            String message = report.damagedAt() >= 0
                    ? "A log is damaged and rejects appends until it is repaired"
                    : "The torn tail of a log was truncated after a crash";
            LOG.log(System.Logger.Level.WARNING, message + ": " + log.partition() + ", " + report);
            context.events()
                    .publish(
                            report.damagedAt() >= 0 ? "log.damaged" : "log.tail-cut",
                            message,
                            Map.of(
                                    "partition", log.partition().toString(),
                                    "cutBytes", report.cutBytes(),
                                    "damagedAt", report.damagedAt(),
                                    "detail", report.detail()));
        }
    }
}
