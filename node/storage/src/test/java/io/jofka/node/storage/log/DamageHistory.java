package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.log.FileDamage.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** One history of {@link DamageSim}. */
final class DamageHistory {
    private enum Stop {
        NONE,
        CLEAN,
        KILL,
        KILL_AFTER_TRUNCATION,
        KILL_IN_COMPACTION
    }

    /** Without one of these files, recovery has to read segments, and ends the log at the first damage. */
    private static final Set<String> RECOVERY =
            Set.of("checkpoint", "clean", LogPaths.TRUNCATED, LogPaths.INDEX, LogPaths.SWAP, ".index.tmp");

    final List<String> trace = new ArrayList<>();

    private final long seed;
    private final SplittableRandom random;
    private final WrittenRecords written;
    private final List<DamagedReplica> replicas = new ArrayList<>();
    private long nowMs;

    DamageHistory(long seed, UnaryOperator<LogIntegrity> bug) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.written = new WrittenRecords(random, random.nextBoolean(), random.nextBoolean());
        for (int i = 0; i < 3; i++) {
            replicas.add(new DamagedReplica(written, random, bug));
        }
    }

    void run() {
        try {
            for (int round = 0; round < 4; round++) {
                round();
            }
            if (seed % 4 == 0) {
                loseOneBatch();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e.getMessage() + "\nafter:\n" + String.join("\n", trace), e);
        }
    }

    private void round() throws IOException {
        Collections.rotate(replicas, random.nextInt(3));
        for (DamagedReplica replica : replicas) {
            replica.others.clear();
            replicas.stream().filter(other -> !other.equals(replica)).forEach(replica.others::add);
        }
        long before = written.end;
        append(10 + random.nextInt(30));
        maintain(before);
        if (random.nextBoolean()) {
            // the first replica stays intact, so the others may lose anything
            for (DamagedReplica replica : replicas.subList(1, 3)) {
                damage(replica, 0, written.end, true);
            }
        } else {
            // each batch stays intact on the replica that is spared in its part of the log
            long border = random.nextLong(written.end);
            damage(replicas.get(0), border, written.end, false);
            damage(replicas.get(1), 0, border, false);
            damage(replicas.get(2), 0, written.end, false);
        }
        append(random.nextInt(5));
        replicas.forEach(DamagedReplica::read);
        heal();
    }

    private void append(int batches) {
        written.append(replicas.stream().map(replica -> replica.log).toList(), batches);
        for (DamagedReplica replica : replicas) {
            replica.log.integrity().advanceHighWatermark(LogKit.commit(replica.directory, replica.log));
            if (random.nextBoolean()) {
                replica.snapshot();
            }
        }
    }

    /** Replicas compact at different times. Logs that are not compacted may lose their records below the offset. */
    private void maintain(long offset) {
        if (!written.compacted && random.nextInt(4) == 0) {
            written.start = offset;
        }
        for (DamagedReplica replica : replicas) {
            replica.log.advanceStart(written.start);
            if (random.nextInt(3) > 0) {
                var _ = replica.log.applyRetention(nowMs, written.end);
                replica.compact(nowMs += 100);
            }
        }
    }

    private FileDamage files(DamagedReplica replica) {
        return new FileDamage(replica.kit.disk, random, trace::add);
    }

    /**
     * Damages up to two files; segments only within the offsets.
     *
     * @param mayLoseEnd whether the replica may have to truncate its log and fetch it again
     */
    private void damage(DamagedReplica replica, long from, long to, boolean mayLoseEnd) throws IOException {
        Stop stop = Stop.values()[random.nextInt(mayLoseEnd ? 5 : 3)];
        trace.add("replica " + replicas.indexOf(replica) + ": " + stop + " at " + replica.log.segments());
        long endBefore = written.end;
        int segmentsBefore = replica.log.segments().size();
        stop(replica, stop);
        FileDamage files = files(replica);
        List<Place> places = files.places();
        // nothing shows that the marker of a truncation has existed, once its offsets are used again
        List<String> kinds = damageOtherFiles(replica, mayLoseEnd, written.end == endBefore);
        boolean unaided = kinds.stream().anyMatch(RECOVERY::contains);
        boolean killed = stop != Stop.NONE && stop != Stop.CLEAN;
        List<Log.SegmentInfo> segments = replica.log.segments();
        Predicate<Place> isLast =
                place -> place.segmentBase() == places.getLast().segmentBase();
        // only its seal records a first segment that was closed after the checkpoint
        boolean keepsFirst = unaided && stop == Stop.KILL_AFTER_TRUNCATION && segmentsBefore == 1;
        Predicate<Place> allowed = place -> isWithin(place, segments, from, to)
                && !keepsFirst
                && (mayLoseEnd || stop == Stop.NONE || !(unaided || (killed && isLast.test(place))));
        List<Place> left = new ArrayList<>(places.stream().filter(allowed).toList());
        for (int count = kinds.size(); count < 2 && !left.isEmpty(); count++) {
            Place place = left.get(random.nextInt(left.size()));
            Predicate<Place> sameFile = other -> other.segmentBase() == place.segmentBase();
            // the limits in docs/operate/damage.md: nothing records the offsets and epochs of these batches
            boolean unrecorded = (unaided && (stop != Stop.NONE || written.compacted))
                    || stop == Stop.KILL_AFTER_TRUNCATION
                    || (killed && written.compacted && isLast.test(place));
            files.batch(place, places.stream().filter(sameFile).toList(), allowed, !unrecorded);
            left.removeIf(sameFile);
        }
        if (stop != Stop.NONE) {
            if (mayLoseEnd && random.nextInt(20) == 0) {
                trace.add("delete folder");
                replica.kit.disk.deleteTree(LogKit.file(""));
            }
            assertThat("intact records were truncated", !replica.start() || mayLoseEnd);
        }
    }

    /** Damages up to two files that are not segments, and returns their kinds. */
    private List<String> damageOtherFiles(DamagedReplica replica, boolean mayLoseEnd, boolean mayLoseMarker)
            throws IOException {
        FileDamage files = files(replica);
        List<String> kinds = new ArrayList<>();
        for (int left = random.nextInt(3); left > 0; left--) {
            Path file = files.choose(files.otherFiles());
            String kind = FileDamage.kind(file);
            boolean isMeta = kind.startsWith("meta");
            // in the middle of a swap, these two are the only record of the segments that have been removed
            boolean isPair = Set.copyOf(List.of(kind, kinds.isEmpty() ? kind : kinds.getFirst()))
                    .equals(Set.of("checkpoint", LogPaths.SWAP));
            boolean isSecond = RECOVERY.contains(kind) && kinds.stream().anyMatch(RECOVERY::contains);
            boolean spared = isMeta ? replica.metaIsDamaged : isPair || (isSecond && !mayLoseEnd);
            if (!spared) {
                replica.metaIsDamaged |= isMeta;
                files.anywhere(file, mayLoseMarker || !kind.equals(LogPaths.TRUNCATED));
                kinds.add(kind);
            }
        }
        return kinds;
    }

    /** In a compacted log, damage can make the other batches under the same checksum unreadable. */
    private boolean isWithin(Place place, List<Log.SegmentInfo> segments, long from, long to) {
        return written.compacted
                ? segments.stream()
                        .anyMatch(segment -> segment.baseOffset() == place.segmentBase()
                                && segment.baseOffset() >= from
                                && segment.endOffset() <= to)
                : place.header().baseOffset() >= from && place.header().nextOffset() <= to;
    }

    private void stop(DamagedReplica replica, Stop stop) {
        if (stop == Stop.KILL_AFTER_TRUNCATION) {
            LogKit.append(replica.log, written.epoch, 1, "never", "committed");
            var _ = replica.log.flush();
        }
        replica.directory.checkpoint();
        switch (stop) {
            case NONE -> {}
            case CLEAN -> replica.directory.close();
            case KILL -> replica.kit.disk.kill();
            case KILL_AFTER_TRUNCATION -> {
                replica.log.truncateTo(written.end);
                written.epoch++;
                append(random.nextInt(3));
                replica.kit.disk.kill();
            }
            case KILL_IN_COMPACTION -> replica.killDuring(() -> replica.compact(nowMs += 100));
        }
    }

    private void heal() {
        trace.add("heal");
        replicas.forEach(DamagedReplica::scrub);
        for (DamagedReplica replica : replicas) {
            if (random.nextInt(3) == 0 && isEndIntact(replica)) {
                trace.add("replica " + replicas.indexOf(replica) + " is killed in a repair");
                replica.directory.checkpoint();
                replica.killDuring(() -> replica.repair(false));
                assertThat("intact records were truncated", !replica.start());
                replica.scrub();
            }
            var _ = replica.repair(false);
        }
        // a compacted log may not know that offsets are a gap before its own damage is repaired
        replicas.forEach(replica -> assertThat("reported although it has a copy", replica.repair(false), is(empty())));
        assertThat(
                "replicas differ",
                replicas.stream()
                        .map(DamagedReplica::read)
                        .map(records -> written.compacted ? WrittenRecords.table(records) : records)
                        .distinct()
                        .count(),
                is(1L));
        replicas.forEach(
                replica -> assertThat("replicas differ", replica.log.integrity().damage(), is(empty())));
    }

    private static boolean isEndIntact(DamagedReplica replica) {
        long active = replica.log.segments().getLast().baseOffset();
        return replica.kit.disk.exists(LogKit.segment(active))
                && replica.log.integrity().damage().stream().allMatch(range -> range.toOffset() <= active);
    }

    /** Destroys all copies of a batch that no compaction can have removed, and one copy of a later batch. */
    private void loseOneBatch() throws IOException {
        DamagedReplica first = replicas.getFirst();
        NavigableSet<Long> needed =
                new TreeSet<>(written.committed.tailMap(written.start).keySet());
        needed.removeIf(offset -> !written.isNeeded(offset, Objects.requireNonNull(written.committed.get(offset))));
        if (needed.isEmpty()) {
            return;
        }

        long offset = List.copyOf(needed).get(random.nextInt(needed.size()));
        BatchHeader lost = destroy(first, offset);
        for (DamagedReplica other : first.others) {
            var _ = destroy(other, offset);
        }
        if (!written.compacted && lost.nextOffset() < written.end) {
            var _ = destroy(first, random.nextLong(lost.nextOffset(), Math.min(lost.nextOffset() + 6, written.end)));
        }
        replicas.forEach(DamagedReplica::scrub);
        for (boolean accepts : new boolean[] {false, false, true}) {
            var _ = first.read();
            List<DamagedRange> reported = first.repair(accepts);
            assertThat(
                    "another range is reported: " + reported,
                    reported.size() == 1 && isExactly(reported.getFirst(), lost, needed));
        }
        assertThat(Collections.frequency(first.kit.events, "log.lost"), is(1));
        if (!written.compacted) {
            written.committed.subMap(lost.baseOffset(), lost.nextOffset()).clear();
            heal();
        }
    }

    private BatchHeader destroy(DamagedReplica replica, long offset) throws IOException {
        Place place = files(replica).places().reversed().stream()
                .filter(one -> one.header().baseOffset() <= offset
                        && offset <= one.header().lastOffset())
                .findFirst()
                .orElseThrow();
        files(replica).flip(place, !written.compacted);
        return place.header();
    }

    /** In a compacted log, the range may include gaps beside the batch, and records there that have been replaced. */
    private boolean isExactly(DamagedRange range, BatchHeader lost, NavigableSet<Long> needed) {
        long from = range.fromOffset();
        return range.lost()
                && (written.compacted
                        ? from <= lost.baseOffset()
                                && range.toOffset() >= lost.nextOffset()
                                && needed.subSet(from, range.toOffset())
                                        .equals(needed.subSet(lost.baseOffset(), lost.nextOffset()))
                        : from == lost.baseOffset() && range.toOffset() == lost.nextOffset());
    }
}
