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

    private final Path folder;
    private final long segmentBytes;
    private final TreeMap<Integer, Segment> segments = new TreeMap<>();
    private final MemoryBudget budget;
    private RowIndex index;
    private Segment last;
    private long nextOffset;
    private long otherBytes;
    /** Whether the index is that of the files. */
    private boolean isWhole;

    /** The row that was read last. */
    private ByteBuffer read = ByteBuffer.allocate(READ_BYTES);

    private long loaded = RowIndex.NOWHERE;

    /** Opens or creates the files of a task. Nothing else may use the folder. */
    public FileStore(Path folder, MemoryBudget budget) {
        this(folder, budget, SEGMENT_BYTES);
    }

    FileStore(Path folder, MemoryBudget budget, long segmentBytes) {
        this.folder = folder;
        this.budget = budget;
        this.segmentBytes = segmentBytes;
        this.index = new RowIndex(this, budget);
        try {
            Files.createDirectories(folder);
            try {
                replay();
            } catch (IOException damaged) {
                deleteAll();
                deleteUnopened();
            }
            last = segments.isEmpty() ? create(1) : segments.lastEntry().getValue();
            isWhole = true;
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (StoreFullException e) {
            close();
            throw e;
        }
    }

    private Segment create(int number) throws IOException {
        Segment segment = Segment.create(folder, number);
        segments.put(number, segment);
        return segment;
    }

    private void replay() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(FileStore::hasRows).toList()) {
                Segment segment = Segment.open(file);
                segments.put(segment.number(), segment);
            }
        }
        Optional<IndexFile.Content> saved = IndexFile.take(folder, segments.values(), this, budget);
        if (saved.isPresent()) {
            index.close();
            index = saved.get().index();
            nextOffset = saved.get().nextOffset();
            return;
        }
        segments.values().forEach(Segment::uncount);
        BlockReader blocks = new BlockReader();
        for (Segment segment : segments.values()) {
            long next = segment.replay(segment == segments.lastEntry().getValue(), blocks, this::replayed);
            nextOffset = Math.max(nextOffset, next);
        }
    }

    private void replayed(long place, Bytes key, int valueLength) {
        if (valueLength < 0) {
            dead(index.remove(key));
        } else {
            dead(index.put(key, place));
            key.place(place);
            segment(place).live(1);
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
        isWhole = false;
        try {
            deleteAll();
            last = create(1);
            isWhole = true;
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
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(FileStore::hasRows).toList()) {
                Files.delete(file);
            }
        }
    }

    private Segment segment(long place) {
        Segment segment = segments.get((int) (place >>> 32));
        if (segment == null) {
            throw new IllegalStateException("the index names a file that is not there");
        }
        return segment;
    }

    private void dead(long place) {
        if (place != RowIndex.NOWHERE) {
            segment(place).live(-1);
        }
    }

    @Override
    public boolean isAt(long place, Bytes key) {
        if (key.place() == place) {
            return true;
        }
        load(place);
        int length = read.getInt(0);
        boolean isSame = length == key.length()
                && java.util.Arrays.equals(
                        read.array(), Segment.ROW_HEADER, Segment.ROW_HEADER + length, key.array(), 0, length);
        if (isSame) {
            key.place(place);
        }
        return isSame;
    }

    private void load(long place) {
        if (place == loaded) {
            return;
        }
        loaded = RowIndex.NOWHERE;
        try {
            segment(place).read(place, read.clear());
            int length = Segment.ROW_HEADER + read.getInt(0) + Math.max(0, read.getInt(4));
            if (length > read.capacity()) {
                read = ByteBuffer.allocate(length);
                segment(place).read(place, read);
            }
            loaded = place;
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
        long place = index.get(key);
        if (place == RowIndex.NOWHERE) {
            return null;
        }
        load(place);
        return loadedValue();
    }

    @Override
    public void apply(List<Row> rows, long next) {
        isWhole = false;
        try {
            write(rows, next);
            if (last.size() >= segmentBytes) {
                last.force();
                last = create(last.number() + 1);
            }
            if (areMostlyDead()) {
                copyOldest();
            }
            isWhole = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(List<Row> rows, long next) throws IOException {
        long place = last.append(rows, next);
        for (Row row : rows) {
            byte[] value = row.value();
            replayed(place, row.key(), value == null ? -1 : value.length);
            place += Segment.ROW_HEADER + row.key().length() + (value == null ? 0 : value.length);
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
    private void copyOldest() throws IOException {
        Segment oldest = segments.firstEntry().getValue();
        List<Bytes> left = new ArrayList<>();
        oldest.replay(false, new BlockReader(), (place, key, valueLength) -> {
            if (index.get(key) == place) {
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
        last.force();
        segments.remove(oldest.number());
        oldest.delete();
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public void forEach(BiConsumer<Bytes, byte[]> each) {
        for (long place : index.lastSeen()) {
            load(place);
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
        long to = RowIndex.after(from, most, index.size());
        for (long place : index.lastSeen(from, to)) {
            load(place);
            Bytes key = loadedKey();
            each.row(RowIndex.number(key), key, loadedValue());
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
    public void use(long bytes) {
        if (bytes > 0) {
            budget.take(bytes, index.size());
        } else {
            budget.give(-bytes);
        }
        otherBytes += bytes;
    }

    private void saveIndex() {
        try {
            last.force();
            IndexFile.write(folder, segments.values(), index, nextOffset);
        } catch (IOException e) {
            // what was written of it does not count: the next start reads the rows
            LOG.log(Level.INFO, "The next start takes longer, without an index in {0}: {1}", folder, e.toString());
        }
    }

    @Override
    public void close() {
        if (isWhole) {
            isWhole = false;
            saveIndex();
        }
        budget.give(otherBytes);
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
