package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Flips, zeroes, cuts and deletes the files of a {@link LogKit}. */
record FileDamage(SimulatedDisk disk, SplittableRandom random, Consumer<String> trace) {
    /** A batch in a file. */
    record Place(Path file, long segmentBase, int position, BatchHeader header) {}

    /** The name of a file without its offsets. */
    static String kind(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("^[-0-9]+", "");
    }

    /** All files that are not segments. */
    List<Path> otherFiles() {
        return Stream.of(LogKit.ROOT, LogKit.file(""))
                .flatMap(directory -> disk.list(directory).stream().sorted().map(directory::resolve))
                .filter(file -> !file.equals(LogKit.file("")) && !kind(file).equals(LogPaths.LOG))
                .toList();
    }

    /** The valid batches of all segments; damage below the log start offset is never repaired. */
    List<Place> places() throws IOException {
        List<Place> places = new ArrayList<>();
        for (String name : disk.list(LogKit.file("")).stream().sorted().toList()) {
            long base = LogPaths.offsetOf(name, LogPaths.LOG);
            if (base >= 0) {
                Path path = LogKit.file(name);
                ByteBuffer bytes = ByteBuffer.allocate((int) disk.size(path));
                try (DiskFile file = disk.open(path, false)) {
                    var _ = file.read(bytes, 0);
                }
                for (int at = 0, size; at < bytes.limit(); at += size) {
                    size = BatchFields.sizeAt(bytes, at);
                    if (size > 0
                            && size <= bytes.limit() - at
                            && bytes.get(at + BatchFields.MAGIC) == BatchFields.CURRENT_MAGIC
                            && BatchFields.crcMatches(bytes, at)) {
                        places.add(new Place(path, base, at, BatchHeader.read(bytes, at)));
                    } else {
                        size = 1;
                    }
                }
            }
        }
        return places;
    }

    /** Chooses a kind of file first, so that the rare kinds are hit too. */
    Path choose(List<Path> files) {
        List<String> kinds = files.stream().map(FileDamage::kind).distinct().toList();
        String kind = kinds.get(random.nextInt(kinds.size()));
        List<Path> alike =
                files.stream().filter(file -> kind(file).equals(kind)).toList();
        return alike.get(random.nextInt(alike.size()));
    }

    void anywhere(Path file, boolean mayDelete) throws IOException {
        int size = (int) disk.size(file);
        int at = size == 0 ? 0 : random.nextInt(size);
        switch (size == 0 ? (mayDelete ? 0 : 1) : random.nextInt(mayDelete ? 0 : 1, 4)) {
            case 0 -> delete(file);
            // 36 bytes are an entry of the file "aborted"
            case 1 -> cut(file, random.nextBoolean() ? at : at - at % 36);
            case 2 -> zero(file, at, size - at);
            default -> flip(file, at);
        }
    }

    /**
     * Damages the batch, and possibly others of its segment that are allowed.
     *
     * @param outsideCrc whether its base offset and leader epoch may change
     */
    void batch(Place place, List<Place> segment, Predicate<Place> allowed, boolean outsideCrc) throws IOException {
        int size = place.header().sizeBytes();
        int kind = random.nextInt(6);
        if (kind == 0 && segment.stream().allMatch(allowed)) {
            delete(place.file());
        } else if (kind == 1 && allowed.test(segment.getLast())) {
            cut(place.file(), place.position() + (random.nextBoolean() ? 0 : random.nextInt(size)));
        } else if (kind == 2) {
            int from = random.nextInt(size);
            zero(place.file(), place.position() + from, size - from);
        } else if (kind == 3 && outsideCrc) {
            // a small change of the base offset is the hardest to notice
            trace.accept("flip .log offset " + place);
            disk.flipBit(place.file(), place.position() + 7, random.nextInt(3));
        } else {
            flip(place, outsideCrc);
        }
    }

    /** The header is hit often. */
    void flip(Place place, boolean outsideCrc) {
        int at = random.nextInt(
                outsideCrc ? 0 : 16, random.nextBoolean() ? 27 : place.header().sizeBytes());
        trace.accept("byte " + at + " of " + place);
        flip(place.file(), place.position() + at);
    }

    private void flip(Path file, int position) {
        note("flip", file, position);
        disk.flipBit(file, position, random.nextInt(8));
    }

    private void zero(Path path, int position, int count) throws IOException {
        note("zero", path, position);
        try (DiskFile file = disk.open(path, false)) {
            file.write(new ByteBuffer[] {ByteBuffer.allocate(count)}, position);
        }
    }

    private void cut(Path file, int size) {
        note("cut", file, size);
        disk.cutFile(file, size);
    }

    private void delete(Path file) throws IOException {
        note("delete", file, 0);
        disk.deleteIfExists(file);
    }

    private void note(String action, Path file, int position) {
        trace.accept(action + " " + kind(file) + " " + file.getFileName() + " at " + position);
    }
}
