package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.Invariant;
import io.jofka.node.common.TooManyOpenFilesException;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The file paths of one log: {@code <root>/<topic id>-<partition>/}. Paths are created on demand, so that ten thousand
 * idle logs do not keep them in memory. A topic name is never part of a path.
 */
record LogPaths(LogContext context, TopicPartition partition) {
    static final String LOG = ".log";
    static final String INDEX = ".index";
    static final String SNAPSHOT = ".snapshot";
    static final String CLEANED = ".cleaned";
    static final String SWAP = ".swap";
    static final String TEMPORARY = ".tmp";
    static final String START = "start";
    static final String TRUNCATED = "truncated";
    static final String ACCEPTED = "accepted";
    static final String ABORTED = "aborted";
    static final String BASE_SNAPSHOT = "producers";
    static final String JOURNAL_ID = ".journal-id";

    /** Suffix of a log directory that is being deleted, and of the empty file that a segment deleted on a full disk leaves. */
    static final String DELETED = ".deleted";

    Path directory() {
        return context.root().resolve(partition.toString());
    }

    Path file(String name) {
        return directory().resolve(name);
    }

    Path log(long baseOffset) {
        return file(name(baseOffset, LOG));
    }

    Path index(long baseOffset) {
        return file(name(baseOffset, INDEX));
    }

    static String name(long offset, String suffix) {
        return String.format(Locale.ROOT, "%020d", offset) + suffix;
    }

    /** The offset in a name created by {@link #name}, or -1. */
    static long offsetOf(String name, String suffix) {
        if (name.length() != 20 + suffix.length() || !name.endsWith(suffix)) {
            return -1;
        }
        long offset = 0;
        for (int i = 0; i < 20; i++) {
            int digit = name.charAt(i) - '0';
            if (digit < 0 || digit > 9 || offset > (Long.MAX_VALUE - digit) / 10) {
                return -1;
            }
            offset = offset * 10 + digit;
        }
        return offset;
    }

    /**
     * Returns the exception for a failed write. A full disk or too many open files are recoverable; any other failure
     * takes the directory offline.
     */
    StorageFailure writeFailed(String action, IOException cause) {
        return switch (cause) {
            case TooManyOpenFilesException none ->
                DirectoryHealth.full("Too many open files to " + action + " of " + partition, none);
            case DiskFullException full ->
                DirectoryHealth.full("No space left to " + action + " of " + partition, full);
            default -> context.health().takeOffline(action + " of " + partition, cause);
        };
    }

    /** Removes the files of a retired segment. Only below the log start offset is any order of deletion crash-safe. */
    void removeFiles(Segment segment) {
        Invariant.check(segment.isRetired(), "the files of %s are in use", segment);
        context.files().invalidate(segment, true);
        try {
            context.disk().deleteIfExists(index(segment.baseOffset()));
            context.disk().deleteIfExists(segment.path());
        } catch (IOException failure) {
            throw writeFailed("delete a segment", failure);
        }
        context.metrics().segmentsDeleted.increment();
    }

    void flushDirectory() {
        try {
            context.disk().flushDirectory(directory());
        } catch (IOException failure) {
            throw context.health().takeOffline("flush the directory of " + partition, failure);
        }
    }
}
