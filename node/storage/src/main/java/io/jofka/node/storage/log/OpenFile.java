package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

/**
 * An open segment file with a reference count: the cache holds one reference, each reader another, and the last release
 * closes the file. A file with unflushed writes is flushed before it is closed, because the operating system may report
 * a disk error only to processes that have the file open. Thread-safe.
 */
final class OpenFile {
    private static final AtomicIntegerFieldUpdater<OpenFile> OWNERS =
            AtomicIntegerFieldUpdater.newUpdater(OpenFile.class, "owners");

    private final DiskFile file;
    private final Segment segment;
    private final DirectoryHealth health;
    private volatile int owners = 1;
    private volatile boolean written;
    private volatile boolean used = true;
    private volatile boolean evicted;
    private volatile boolean deleted;

    OpenFile(DiskFile file, Segment segment, DirectoryHealth health) {
        this.file = file;
        this.segment = segment;
        this.health = health;
    }

    DiskFile file() {
        return file;
    }

    boolean isMissing() {
        return file instanceof MissingFile;
    }

    Segment segment() {
        return segment;
    }

    /** Adds a reference; returns false if the file is already closed. */
    boolean retain() {
        while (true) {
            int now = owners;
            if (now == 0) {
                return false;
            }
            if (OWNERS.compareAndSet(this, now, now + 1)) {
                if (!used) {
                    used = true;
                }
                return true;
            }
        }
    }

    void release() {
        if (OWNERS.decrementAndGet(this) > 0) {
            return;
        }
        try {
            if (written && !deleted) {
                file.force();
            }
        } catch (IOException failure) {
            var _ = health.takeOffline("flush " + segment, failure);
        } finally {
            closeQuietly();
        }
    }

    private void closeQuietly() {
        try {
            file.close();
        } catch (IOException failure) {
            if (written && !deleted) {
                var _ = health.takeOffline("close " + segment, failure);
            }
        }
    }

    void markWritten() {
        if (!written) {
            written = true;
        }
    }

    /** Called before a flush, so that a concurrent write sets the flag again. */
    void clearWritten() {
        written = false;
    }

    boolean isWritten() {
        return written;
    }

    /** Whether the file was used since the last call, for the second-chance clock. */
    boolean testAndClearUsed() {
        boolean was = used;
        used = false;
        return was;
    }

    /** Returns true only to the first caller, which releases the cache's reference. */
    synchronized boolean evict() {
        boolean first = !evicted;
        evicted = true;
        return first;
    }

    /** Open, and referenced only by the cache. */
    boolean isIdle() {
        return owners == 1 && !evicted;
    }

    boolean isEvicted() {
        return evicted;
    }

    /** The segment is deleted, so closing the file need not flush it. */
    void markDeleted() {
        deleted = true;
    }
}
