package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.DiskFile;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The aborted transactions of a log, ordered by marker: in memory, and in the file {@code aborted} (36 bytes per entry:
 * producer id, first and last offset, last stable offset, CRC-32C). A log without aborted transactions has neither.
 *
 * <p>Entries are flushed with the log, and before a producer-state snapshot that covers them; scanning the log from that snapshot
 * restores any entries lost in a crash. A damaged file is noticed when it is read, and completed by {@link
 * AbortedScan}. Thread-safe.
 */
final class AbortedIndex {
    private static final int ENTRY_BYTES = 36;
    private static final int MIN_DROPS_FOR_REWRITE = 1_000;

    private final LogPaths paths;

    @GuardedBy("this")
    private @Nullable List<AbortedTransaction> entries;

    @GuardedBy("this")
    private boolean onDisk;

    private volatile boolean unflushed;

    /**
     * Whether the file was found after a crash, so that pages may look written but not be on disk; see {@link
     * UnflushedRewriter}.
     */
    @GuardedBy("this")
    private boolean needsRewrite;

    /** Whether a power failure may remove the file's directory entry. */
    private volatile boolean dirEntryUnflushed;

    /** The number of entries that are known to be durable; -1 if the checkpoint did not say. */
    private volatile int durableEntries;

    /** Whether the file had fewer valid entries than were written, and the rest has not been restored. */
    private volatile boolean incomplete;

    AbortedIndex(LogPaths paths) {
        this.paths = paths;
    }

    /** Called when the checkpoint of a clean shutdown says that the file may have entries. */
    synchronized void markOnDisk() {
        onDisk = true;
    }

    /** Called by recovery: a killed process may have left entries only in the page cache. */
    synchronized void foundAfterCrash() {
        onDisk = true;
        unflushed = true;
        needsRewrite = true;
        dirEntryUnflushed = true;
    }

    /** Called with the number of entries in the checkpoint, before the file is read. */
    synchronized void setExpectedEntries(int count) {
        durableEntries = count;
        onDisk |= count > 0;
    }

    /** The count for the checkpoint; the maximum value while entries are missing, so that a restart detects it too. */
    int durableEntries() {
        return incomplete ? Integer.MAX_VALUE : durableEntries;
    }

    /** If entries are missing, the offset at or after which their transactions started. */
    synchronized OptionalLong missingFrom() {
        if (!onDisk) {
            return OptionalLong.empty();
        }
        List<AbortedTransaction> all = load();
        return incomplete
                ? OptionalLong.of(all.isEmpty() ? 0 : all.getLast().lastStableOffset())
                : OptionalLong.empty();
    }

    /** Durably adds the transactions found in the log from {@link #missingFrom} on; returns whether any was missing. */
    synchronized boolean complete(List<AbortedTransaction> found) throws IOException {
        List<AbortedTransaction> all = new ArrayList<>(load());
        long known = all.isEmpty() ? -1 : all.getLast().lastOffset();
        found.stream().filter(transaction -> transaction.lastOffset() > known).forEach(all::add);
        boolean added = all.size() > load().size();
        rewrite(all);
        paths.context().disk().flushDirectory(paths.directory());
        incomplete = false;
        return added;
    }

    /** The offset after the last marker that is listed. No entry is missing below it. */
    synchronized long endOffset() {
        return !onDisk || load().isEmpty() ? 0 : load().getLast().lastOffset() + 1;
    }

    synchronized boolean isOnDisk() {
        return onDisk;
    }

    /**
     * Adds a transaction. A replay may add older ones: those that are known, or have been removed because they are below
     * the log start offset, have no effect.
     */
    synchronized void add(AbortedTransaction transaction, long startOffset) {
        List<AbortedTransaction> all = load();
        int at = firstEndingAtOrAfter(all, transaction.lastOffset());
        if (at < all.size()) {
            if (all.get(at).lastOffset() != transaction.lastOffset() && transaction.lastOffset() >= startOffset) {
                insert(at, transaction);
            }
            return;
        }
        ByteBuffer entry = encode(transaction).flip();
        if (all.isEmpty()) {
            dirEntryUnflushed = true;
        }
        try (DiskFile file = paths.context().disk().open(path(), true)) {
            file.write(new ByteBuffer[] {entry}, (long) all.size() * ENTRY_BYTES);
        } catch (IOException failure) {
            throw paths.writeFailed("write the aborted-transaction index", failure);
        }
        all.add(transaction);
        onDisk = true;
        unflushed = true;
    }

    @GuardedBy("this")
    private void insert(int at, AbortedTransaction transaction) {
        List<AbortedTransaction> more = new ArrayList<>(load());
        more.add(at, transaction);
        try {
            rewrite(more);
        } catch (IOException failure) {
            throw paths.writeFailed("write the aborted-transaction index", failure);
        }
        dirEntryUnflushed = true;
    }

    /** Returns the transactions that overlap {@code [fromOffset, endOffset)}. */
    synchronized List<AbortedTransaction> overlapping(long fromOffset, long endOffset) {
        if (!onDisk) {
            return List.of();
        }
        List<AbortedTransaction> all = load();
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = firstEndingAtOrAfter(all, fromOffset); i < all.size(); i++) {
            AbortedTransaction transaction = all.get(i);
            if (transaction.firstOffset() < endOffset) {
                found.add(transaction);
            }
            if (transaction.lastStableOffset() >= endOffset) {
                break;
            }
        }
        return found;
    }

    /** Does not wait for a flush that is in progress. */
    boolean isUnflushed() {
        return unflushed || dirEntryUnflushed;
    }

    synchronized void flush() throws IOException {
        if (unflushed) {
            try (DiskFile file = paths.context().disk().open(path(), true)) {
                if (needsRewrite || file.sizeBytes() < (long) load().size() * ENTRY_BYTES) {
                    file.write(new ByteBuffer[] {encode(load())}, 0);
                    dirEntryUnflushed = true;
                }
                file.force();
            }
            durableEntries = load().size();
            unflushed = false;
            needsRewrite = false;
        }
        if (dirEntryUnflushed) {
            paths.context().disk().flushDirectory(paths.directory());
            dirEntryUnflushed = false;
        }
    }

    /** Removes the transactions that end at or above the offset; durable on return. */
    synchronized void truncateTo(long offset) throws IOException {
        if (!onDisk) {
            return;
        }
        List<AbortedTransaction> all = load();
        int kept = firstEndingAtOrAfter(all, offset);
        all.subList(kept, all.size()).clear();
        try (DiskFile file = paths.context().disk().open(path(), true)) {
            file.truncate((long) kept * ENTRY_BYTES);
            file.force();
        }
        durableEntries = Math.min(durableEntries, kept);
        unflushed = needsRewrite;
    }

    /** Removes the transactions that end below the offset, if that makes the file much smaller. */
    synchronized void dropBelow(long startOffset) throws IOException {
        if (!onDisk) {
            return;
        }
        List<AbortedTransaction> all = load();
        int dropped = firstEndingAtOrAfter(all, startOffset);
        if (dropped < MIN_DROPS_FOR_REWRITE || dropped < all.size() / 2) {
            return;
        }
        rewrite(new ArrayList<>(all.subList(dropped, all.size())));
    }

    /**
     * Removes the transactions that end with these markers; durable on return. Compaction calls this before it removes
     * the markers: readers skip a producer's records from the start of an aborted transaction until they see its
     * marker.
     */
    synchronized void removeEndingAt(Set<Long> markers) throws IOException {
        if (!onDisk || markers.isEmpty()) {
            return;
        }
        List<AbortedTransaction> all = load();
        List<AbortedTransaction> kept = new ArrayList<>(all);
        if (kept.removeIf(transaction -> markers.contains(transaction.lastOffset()))) {
            rewrite(kept);
            paths.context().disk().flushDirectory(paths.directory());
            dirEntryUnflushed = false;
        }
    }

    @GuardedBy("this")
    private void rewrite(List<AbortedTransaction> kept) throws IOException {
        Path temporary = paths.file(LogPaths.ABORTED + LogPaths.TEMPORARY);
        try (DiskFile file = paths.context().disk().open(temporary, true)) {
            file.truncate(0);
            file.write(new ByteBuffer[] {encode(kept)}, 0);
            file.force();
        }
        paths.context().disk().rename(temporary, path());
        entries = kept;
        durableEntries = kept.size();
        unflushed = false;
        needsRewrite = false;
    }

    @GuardedBy("this")
    private List<AbortedTransaction> load() {
        List<AbortedTransaction> all = entries;
        if (all == null) {
            all = onDisk ? read() : new ArrayList<>();
            entries = all;
        }
        return all;
    }

    private List<AbortedTransaction> read() {
        List<AbortedTransaction> all = new ArrayList<>();
        ByteBuffer bytes;
        try (DiskFile file = paths.context().disk().open(path(), false)) {
            bytes = ByteBuffer.allocate(Math.toIntExact(file.sizeBytes()));
            file.read(bytes, 0);
            bytes.flip();
        } catch (NoSuchFileException absent) {
            incomplete = durableEntries != 0;
            return all;
        } catch (IOException failure) {
            throw DirectoryHealth.unreadable("the aborted-transaction index of " + paths.partition(), failure);
        }
        while (bytes.remaining() >= ENTRY_BYTES) {
            int at = bytes.position();
            AbortedTransaction transaction =
                    new AbortedTransaction(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
            if (bytes.getInt() != crc(bytes, at)) {
                incomplete = true;
                break;
            }
            all.add(transaction);
        }
        incomplete |= all.size() < durableEntries;
        return all;
    }

    /** Removes entries for records that were lost in a crash; durable on return. */
    synchronized void truncateAfterCrash(long endOffset) throws IOException {
        List<AbortedTransaction> all = load();
        long size;
        try (DiskFile file = paths.context().disk().open(path(), false)) {
            size = file.sizeBytes();
        }
        // valid entries of a longer file may follow a torn one: they must not reappear either
        if (firstEndingAtOrAfter(all, endOffset) < all.size() || size != (long) all.size() * ENTRY_BYTES) {
            truncateTo(endOffset);
        }
    }

    private static int firstEndingAtOrAfter(List<AbortedTransaction> all, long offset) {
        int low = 0;
        int high = all.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).lastOffset() < offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private static ByteBuffer encode(List<AbortedTransaction> transactions) {
        ByteBuffer content = ByteBuffer.allocate(transactions.size() * ENTRY_BYTES);
        transactions.forEach(transaction -> content.put(encode(transaction).flip()));
        return content.flip();
    }

    private static ByteBuffer encode(AbortedTransaction transaction) {
        ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);
        entry.putLong(transaction.producerId())
                .putLong(transaction.firstOffset())
                .putLong(transaction.lastOffset())
                .putLong(transaction.lastStableOffset());
        return entry.putInt(crc(entry, 0));
    }

    private static int crc(ByteBuffer bytes, int at) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(at, ENTRY_BYTES - 4));
        return (int) crc.getValue();
    }

    private Path path() {
        return paths.file(LogPaths.ABORTED);
    }
}
