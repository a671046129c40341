package io.jofka.streams.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows in files that only grow, with an index in memory. When most rows are dead,
 * the oldest file is copied to the end and deleted.
 * The state topic has all rows too, so damaged files are deleted and read from there again.
 */
public final class FileStore implements RowStore, RowIndex.Keys {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final long SEGMENT_BYTES = 64L << 20;
    private static final int READ_BYTES = 1024;
    private static final int COPY_BYTES = 1 << 20;

    private final Path directory;
    private final long segmentBytes;
    private final TreeMap<Integer, Segment> segments = new TreeMap<>();
    private final MemoryBudget budget;
    private RowIndex index;
    private Segment last;
    private long nextOffset;
    private long otherBytes;
    /** Whether the index is consistent with the segment files. */
    private boolean isIndexConsistent;

    /** The row that was read last. */
    private ByteBuffer read = ByteBuffer.allocate(READ_BYTES);

    private long loaded = RowIndex.NOWHERE;

    /** Opens or creates the files of a task. Nothing else may use the folder. */
    public FileStore(Path directory, MemoryBudget budget) {
        this(directory, budget, SEGMENT_BYTES);
    }

    FileStore(Path directory, MemoryBudget budget, long segmentBytes) {
        this.directory = directory;
        this.budget = budget;
        this.segmentBytes = segmentBytes;
        this.index = new RowIndex(this, budget);
        try {
            Files.createDirectories(directory);
            try {
                replay();
            } catch (IOException damaged) {
                deleteAll();
                deleteUnopened();
            }
            last = segments.isEmpty() ? create(1) : segments.lastEntry().getValue();
            isIndexConsistent = true;
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (StoreFullException e) {
            close();
            throw e;
        }
    }

    private Segment create(int number) throws IOException {
        Segment segment = Segment.create(directory, number);
        segments.put(number, segment);
        return segment;
    }

    private void replay() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(FileStore::hasRows).toList()) {
                Segment segment = Segment.open(file);
                segments.put(segment.number(), segment);
            }
        }
        Optional<IndexFile.Content> saved = IndexFile.take(directory, segments.values(), this, budget);
        if (saved.isPresent()) {
            index.close();
            index = saved.get().index();
            nextOffset = saved.get().nextOffset();
            return;
        }
        segments.values().forEach(Segment::resetCounts);
        BlockReader blocks = new BlockReader();
        for (Segment segment : segments.values()) {
            long next = segment.replay(segment == segments.lastEntry().getValue(), blocks, this::indexRow);
            nextOffset = Math.max(nextOffset, next);
        }
    }

    private void indexRow(long location, Bytes key, int valueLength) {
        if (valueLength < 0) {
            markDead(index.remove(key));
        } else {
            markDead(index.put(key, location));
            key.location(location);
            segment(location).live(1);
        }
    }

    /** Whether a file in the folder of a task belongs to its rows. */
    public static boolean owns(Path file) {
        return hasRows(file) || IndexFile.is(file);
    }

    /** Whether a file has rows; it changes only when they do. */
    public static boolean hasRows(Path file) {
        return file.toString().endsWith(".rows");
    }

    @Override
    public void clear() {
        isIndexConsistent = false;
        try {
            deleteAll();
            last = create(1);
            isIndexConsistent = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void deleteAll() throws IOException {
        for (Segment segment : segments.values()) {
            segment.delete();
        }
        segments.clear();
        loaded = RowIndex.NOWHERE;
        index.close();
        index = new RowIndex(this, budget);
        nextOffset = 0;
    }

    /** A file that could not be opened now would bring back its old rows at the next start. */
    private void deleteUnopened() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(FileStore::hasRows).toList()) {
                Files.delete(file);
            }
        }
    }

    private Segment segment(long location) {
        Segment segment = segments.get((int) (location >>> 32));
        if (segment == null) {
            throw new IllegalStateException("the index names a file that is not there");
        }
        return segment;
    }

    private void markDead(long location) {
        if (location != RowIndex.NOWHERE) {
            segment(location).live(-1);
        }
    }

    @Override
    public boolean isAt(long location, Bytes key) {
        if (key.location() == location) {
            return true;
        }
        load(location);
        int length = read.getInt(0);
        boolean isSame = length == key.length()
                && java.util.Arrays.equals(
                        read.array(), Segment.ROW_HEADER, Segment.ROW_HEADER + length, key.array(), 0, length);
        if (isSame) {
            key.location(location);
        }
        return isSame;
    }

    private void load(long location) {
        if (location == loaded) {
            return;
        }
        loaded = RowIndex.NOWHERE;
        try {
            segment(location).read(location, read.clear());
            int length = Segment.ROW_HEADER + read.getInt(0) + Math.max(0, read.getInt(4));
            if (length > read.capacity()) {
                read = ByteBuffer.allocate(length);
                segment(location).read(location, read);
            }
            loaded = location;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] loadedValue() {
        byte[] value = new byte[read.getInt(4)];
        read.get(Segment.ROW_HEADER + read.getInt(0), value);
        return value;
    }

    @Override
    public byte @Nullable [] get(Bytes key) {
        long location = index.get(key);
        if (location == RowIndex.NOWHERE) {
            return null;
        }
        load(location);
        return loadedValue();
    }

    @Override
    public void apply(List<Row> rows, long next) {
        isIndexConsistent = false;
        try {
            write(rows, next);
            if (last.size() >= segmentBytes) {
                last.flush();
                last = create(last.number() + 1);
            }
            if (areMostlyDead()) {
                compactOldest();
            }
            isIndexConsistent = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(List<Row> rows, long next) throws IOException {
        long location = last.append(rows, next);
        for (Row row : rows) {
            byte[] value = row.value();
            indexRow(location, row.key(), value == null ? -1 : value.length);
            location += Segment.ROW_HEADER + row.key().length() + (value == null ? 0 : value.length);
        }
        nextOffset = next;
    }

    /** Whether the files that are full have more dead rows than others. */
    private boolean areMostlyDead() {
        long rows = 0;
        long live = 0;
        for (Segment segment : segments.values()) {
            if (segment != last) {
                rows += segment.rows();
                live += segment.live();
            }
        }
        return rows > 2 * live;
    }

    /**
     * Copies what is left of the oldest file to the end, and deletes it. In any other, deletions would have to stay, since
     * they hide rows in older files.
     */
    private void compactOldest() throws IOException {
        Segment oldest = segments.firstEntry().getValue();
        List<Bytes> left = new ArrayList<>();
        oldest.replay(false, new BlockReader(), (location, key, valueLength) -> {
            if (index.get(key) == location) {
                left.add(key);
            }
        });
        List<Row> block = new ArrayList<>();
        int bytes = 0;
        for (Bytes key : left) {
            byte[] value = get(key);
            block.add(new Row(key, value));
            bytes += key.length() + (value == null ? 0 : value.length);
            if (bytes >= COPY_BYTES) {
                write(block, nextOffset);
                block.clear();
                bytes = 0;
            }
        }
        if (!block.isEmpty()) {
            write(block, nextOffset);
        }
        last.flush();
        segments.remove(oldest.number());
        oldest.delete();
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public void forEach(BiConsumer<Bytes, byte[]> each) {
        for (long location : index.locations()) {
            load(location);
            each.accept(loadedKey(), loadedValue());
        }
    }

    private Bytes loadedKey() {
        byte[] key = new byte[read.getInt(0)];
        read.get(Segment.ROW_HEADER, key);
        return Bytes.of(key);
    }

    @Override
    public long scan(long from, int most, Visitor each) {
        long to = RowIndex.scanEnd(from, most, index.size());
        for (long location : index.locations(from, to)) {
            load(location);
            Bytes key = loadedKey();
            each.row(RowIndex.scanPosition(key), key, loadedValue());
        }
        return to;
    }

    @Override
    public int size() {
        return index.size();
    }

    @Override
    public long sizeBytes() {
        return segments.values().stream().mapToLong(Segment::size).sum();
    }

    @Override
    public void chargeMemory(long bytes) {
        if (bytes > 0) {
            budget.reserve(bytes, index.size());
        } else {
            budget.release(-bytes);
        }
        otherBytes += bytes;
    }

    private void saveIndex() {
        try {
            last.flush();
            IndexFile.write(directory, segments.values(), index, nextOffset);
        } catch (IOException e) {
            // what was written of it does not count: the next start reads the rows
            LOG.log(Level.INFO, "The next start takes longer, without an index in {0}: {1}", directory, e.toString());
        }
    }

    @Override
    public void close() {
        if (isIndexConsistent) {
            isIndexConsistent = false;
            saveIndex();
        }
        budget.release(otherBytes);
        otherBytes = 0;
        index.close();
        for (Segment segment : segments.values()) {
            try {
                segment.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        segments.clear();
    }
}
