package io.jofka.node.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** What one file holds: as programs see it, and as a power cut would leave it. Guarded by the disk's lock. */
final class SimulatedContent {
    private static final int PAGE = 4096;
    private static final int SECTOR = 512;

    /**
     * A write ({@code from < to}) or a truncation ({@code from == to}) that was not forced yet.
     *
     * @param held the file before a later truncation, which has the bytes of this write; null while they are in place
     */
    private record Change(int from, int to, byte @Nullable [] held) {
        boolean truncates() {
            return from == to;
        }
    }

    byte[] bytes = new byte[0];
    long modifiedMs;
    int size;
    private byte[] forced = new byte[0];
    private int forcedSize;
    private List<Change> unforced = new ArrayList<>(2);

    /** Whether there are bytes that programs read, that the disk does not have, and that no force will write. */
    private boolean dropped;

    void write(byte[] source, int offset, int count, int position) {
        if (count == 0) {
            return;
        }
        int end = position + count;
        bytes = grown(bytes, end);
        System.arraycopy(source, offset, bytes, position, count);
        size = Math.max(size, end);
        int last = unforced.size() - 1;
        unforced.add(new Change(position, end, null));
        if (last > 256) {
            unforced = merged();
        }
    }

    /** Keeps the list short for files that are never forced; order inside a run of writes is given up. */
    private List<Change> merged() {
        List<Change> result = new ArrayList<>();
        for (Change change : unforced) {
            Change last = result.isEmpty() ? null : result.getLast();
            if (last == null || last.truncates() || change.truncates()) {
                result.add(change);
            } else {
                int from = Math.min(last.from, change.from);
                result.set(result.size() - 1, new Change(from, Math.max(last.to, change.to), change.held));
            }
        }
        return result;
    }

    void truncate(int newSize) {
        if (newSize < size) {
            byte[] before = unforced.isEmpty() ? null : bytes.clone();
            unforced.replaceAll(change -> change.held == null ? new Change(change.from, change.to, before) : change);
            Arrays.fill(bytes, newSize, size, (byte) 0);
            size = newSize;
            unforced.add(new Change(newSize, newSize, null));
        }
    }

    void force() {
        forced = grown(forced, size);
        for (Change change : unforced) {
            int to = Math.min(change.truncates() ? forcedSize : change.to, size);
            if (change.from < to) {
                System.arraycopy(bytes, change.from, forced, change.from, to - change.from);
            }
        }
        if (size < forcedSize) {
            Arrays.fill(forced, size, Math.min(forcedSize, forced.length), (byte) 0);
        }
        forcedSize = size;
        unforced.clear();
    }

    /**
     * As Linux does when it cannot write pages: the error is told once, and the pages are clean from then on. Programs
     * read what was written, later forces leave it out, and a power cut takes it, unless it was written once more.
     */
    void failForce() {
        dropped |= unforced.removeIf(change -> !change.truncates());
    }

    boolean isForced() {
        return unforced.isEmpty();
    }

    int forcedSize() {
        return forcedSize;
    }

    /** The power is cut: what was forced stays, of the rest any part, in a way that real disks show. */
    void lose(SplittableRandom random) {
        if (!unforced.isEmpty() || dropped) {
            byte[] seen = bytes;
            unforced.replaceAll(change -> change.held == null ? new Change(change.from, change.to, seen) : change);
            bytes = Arrays.copyOf(forced, forcedSize);
            size = forcedSize;
            switch (random.nextInt(4)) {
                case 0 -> {}
                case 1 -> keepPrefix(random, false);
                case 2 -> keepPrefix(random, true);
                default -> keepPages(random);
            }
        }
        forced = Arrays.copyOf(bytes, size);
        forcedSize = size;
        unforced.clear();
        dropped = false;
    }

    /** Some changes in order, the next one torn, perhaps with garbage where the file would have grown. */
    private void keepPrefix(SplittableRandom random, boolean garbage) {
        int whole = random.nextInt(unforced.size() + 1);
        for (Change change : unforced.subList(0, whole)) {
            apply(change, change.to);
        }
        if (whole == unforced.size() || unforced.get(whole).truncates()) {
            return;
        }
        Change torn = unforced.get(whole);
        int until = torn.from + random.nextInt(torn.to - torn.from);
        apply(torn, until);
        int from = Math.max(until, size);
        if (garbage && from < torn.to) {
            byte[] noise = new byte[random.nextInt(torn.to - from)];
            random.nextBytes(noise);
            bytes = grown(bytes, from + noise.length);
            System.arraycopy(noise, 0, bytes, from, noise.length);
            size = from + noise.length;
        }
    }

    /**
     * The size arrived, and each page, or after a cut inside its writing each sector, as it was at some moment: with the
     * changes before that moment and without the later ones. What was never written reads as zeros.
     */
    private void keepPages(SplittableRandom random) {
        int unit = random.nextBoolean() ? PAGE : SECTOR;
        int[] moments = new int[unforced.stream().mapToInt(Change::to).max().orElse(0) / unit + 1];
        for (int i = 0; i < moments.length; i++) {
            moments[i] = random.nextInt(3) == 0 ? unforced.size() : random.nextInt(unforced.size() + 1);
        }
        int number = 0;
        for (Change change : unforced) {
            if (change.truncates()) {
                apply(change, change.to);
                number++;
                continue;
            }
            bytes = grown(bytes, change.to);
            size = Math.max(size, change.to);
            for (int page = change.from / unit; page <= (change.to - 1) / unit; page++) {
                int from = Math.max(change.from, page * unit);
                int to = Math.min(change.to, (page + 1) * unit);
                if (number < moments[page]) {
                    copy(change, from, to);
                }
            }
            number++;
        }
    }

    private void apply(Change change, int until) {
        if (change.truncates()) {
            if (change.from < size) {
                Arrays.fill(bytes, change.from, size, (byte) 0);
                size = change.from;
            }
        } else if (until > change.from) {
            bytes = grown(bytes, until);
            copy(change, change.from, until);
            size = Math.max(size, until);
        }
    }

    private void copy(Change change, int from, int to) {
        System.arraycopy(Objects.requireNonNull(change.held), from, bytes, from, to - from);
    }

    private static byte[] grown(byte[] array, int atLeast) {
        return atLeast <= array.length ? array : Arrays.copyOf(array, Math.max(atLeast, array.length * 2));
    }
}
