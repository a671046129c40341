package io.jofka.node.storage;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.node.common.DiskFile;
import io.jofka.node.sim.Seeds;
import io.jofka.node.sim.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Three replicas of a log whose files are flipped, zeroed, cut and deleted while they run or are stopped. Readers get
 * the right records or an error, and the replicas repair each other. In every fourth history, one batch is destroyed
 * on all replicas: exactly its offsets are reported and, once that is accepted, left out.
 */
class DamageSim {
    private static final LogConfig CONFIG = new LogConfig(
            2048, Long.MAX_VALUE, 256, -1, -1, true, false, 86_400_000, 0, Long.MAX_VALUE, 0.5, 86_400_000);

    /** Referenced here, since the logging framework holds loggers only weakly. */
    private static final Logger QUIET = Logger.getLogger("io.jofka.node.storage");

    @BeforeAll
    static void silence() {
        QUIET.setLevel(Level.OFF);
    }

    @AfterAll
    static void restore() {
        QUIET.setLevel(null);
    }

    @Test
    void replicasRepairEachOther() {
        Seeds.of(300).forEach(seed -> {
            try {
                new History(seed).run(seed % 4 == 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** A batch in a file. */
    private record Place(Path file, long segmentBase, int position, int size, long offset, long endOffset) {}

    private static final class Replica {
        final LogKit kit = new LogKit();
        LogDirectory directory = kit.open();
        Log log = LogKit.log(directory, CONFIG);

        void open() {
            directory = kit.open();
            log = LogKit.log(directory, CONFIG);
        }

        List<Place> places() {
            List<Place> places = new ArrayList<>();
            for (Log.SegmentInfo segment : log.segments()) {
                int[] position = {0};
                log.scan(segment.baseOffset(), header -> {
                    boolean inside = header.baseOffset() < segment.endOffset();
                    if (inside) {
                        places.add(new Place(
                                LogKit.segment(segment.baseOffset()),
                                segment.baseOffset(),
                                position[0],
                                header.sizeBytes(),
                                header.baseOffset(),
                                header.nextOffset()));
                        position[0] += header.sizeBytes();
                    }
                    return inside;
                });
            }
            return places;
        }
    }

    private static final class History {
        private final SplittableRandom random;
        private final List<Replica> replicas = List.of(new Replica(), new Replica(), new Replica());
        private final NavigableMap<Long, String> written = new TreeMap<>();
        private long end;
        private int epoch;

        History(long seed) {
            this.random = new SplittableRandom(seed);
        }

        void run(boolean losesRecords) throws IOException {
            for (int round = 0; round < 4; round++) {
                append(10 + random.nextInt(30));
                // each batch stays intact on the replica that is spared in its part of the log
                long border = random.nextLong(end);
                int spared = random.nextInt(3);
                for (int i = 0; i < 3; i++) {
                    damage(replicas.get(i), i == spared ? border : 0, i == (spared + 1) % 3 ? border : end);
                }
                append(random.nextInt(5));
                replicas.forEach(this::readWhatIsReadable);
                heal();
            }
            if (losesRecords) {
                loseOneBatch();
            }
            for (Replica replica : replicas) {
                replica.kit.disk.kill();
                replica.open();
                assertThat(readWhatIsReadable(replica), is(written));
            }
        }

        private void append(int batches) {
            for (int i = 0; i < batches; i++) {
                epoch += random.nextInt(10) == 0 ? 1 : 0;
                String[] values = new String[1 + random.nextInt(3)];
                for (int k = 0; k < values.length; k++) {
                    values[k] = (end + k) + "x".repeat(random.nextInt(120));
                    written.put(end + k, values[k]);
                }
                replicas.forEach(replica -> LogKit.append(replica.log, LogKit.batch(end, epoch, 1, values)));
                end += values.length;
            }
            replicas.forEach(replica -> replica.log.force());
        }

        /** Damages one or two files, only within the offsets. */
        private void damage(Replica replica, long from, long to) throws IOException {
            List<Place> all = replica.places();
            int stop = random.nextInt(3);
            replica.directory.checkpoint();
            if (stop == 1) {
                replica.directory.close();
            } else if (stop == 2) {
                replica.kit.disk.kill();
            }
            long active = all.getLast().segmentBase();
            // recovery treats damage at the very end as a missing end, which replication repairs
            List<Place> allowed = all.stream()
                    .filter(place -> place.offset() >= from
                            && place.endOffset() <= to
                            && (stop != 2 || place.segmentBase() != active))
                    .toList();
            long previous = -1;
            for (int i = 0; i < 2 && !allowed.isEmpty(); i++) {
                Place place = allowed.get(random.nextInt(allowed.size()));
                List<Place> segment = all.stream()
                        .filter(other -> other.segmentBase() == place.segmentBase())
                        .toList();
                if (place.segmentBase() != previous) {
                    damage(
                            replica.kit.disk,
                            place,
                            allowed.contains(segment.getFirst()),
                            allowed.contains(segment.getLast()));
                }
                previous = place.segmentBase();
            }
            if (stop != 0) {
                replica.open();
                assertThat(replica.log.recovery().detail(), replica.log.logEndOffset(), is(end));
            }
        }

        private void damage(SimulatedDisk disk, Place place, boolean mayLoseStart, boolean mayLoseEnd)
                throws IOException {
            int kind = random.nextInt(5);
            if (kind == 0 && mayLoseStart && mayLoseEnd) {
                disk.deleteIfExists(place.file());
            } else if (kind == 1 && mayLoseEnd) {
                disk.cutFile(
                        place.file(), place.position() + (random.nextBoolean() ? 0 : random.nextInt(place.size())));
            } else if (kind == 2) {
                int from = random.nextInt(place.size());
                try (DiskFile file = disk.open(place.file(), false)) {
                    file.write(new ByteBuffer[] {ByteBuffer.allocate(place.size() - from)}, place.position() + from);
                }
            } else {
                flip(disk, place);
            }
            if (random.nextInt(4) == 0) {
                disk.deleteIfExists(LogKit.index(place.segmentBase()));
            }
        }

        /** The fields outside of the CRC are hit often. */
        private void flip(SimulatedDisk disk, Place place) {
            disk.flipBit(
                    place.file(),
                    place.position() + random.nextInt(random.nextBoolean() ? 27 : place.size()),
                    random.nextInt(8));
        }

        /** Every record is either returned unchanged or within a range that is reported as damaged. */
        private Map<Long, String> readWhatIsReadable(Replica replica) {
            Map<Long, String> found = new TreeMap<>();
            long offset = 0;
            while (offset < end) {
                int maxBytes = 1 + random.nextInt(1500);
                try (LogSlice slice = random.nextBoolean()
                        ? replica.log.read(offset, maxBytes, end, true)
                        : replica.log.load(offset, maxBytes, end, Integer.MAX_VALUE)) {
                    Map<Long, String> part = new TreeMap<>();
                    for (BatchReader batch : BatchSequence.of(slice.toBuffer(), InflationLimits.defaults())) {
                        batch.forEach(record -> part.put(record.offset(), LogKit.text(record.value())));
                    }
                    assertThat(slice.nextOffset(), greaterThan(offset));
                    assertThat(part, is(written.subMap(offset, slice.nextOffset())));
                    found.putAll(part);
                    offset = slice.nextOffset();
                } catch (DamagedRecords damaged) {
                    assertThat(damaged.range().fromOffset(), lessThanOrEqualTo(offset));
                    assertThat(damaged.range().toOffset(), greaterThan(offset));
                    offset = damaged.range().toOffset();
                }
            }
            return found;
        }

        private void scrub(Replica replica) {
            replica.log.integrity().startScrub();
            while (replica.log.integrity().isScrubbing()) {
                var _ = replica.log.integrity().scrub(1 + random.nextInt(3000));
            }
        }

        private List<DamagedRange> repair(Replica replica, boolean acceptLoss) {
            List<LogIntegrity.Source> others = replicas.stream()
                    .filter(other -> !other.equals(replica))
                    .<LogIntegrity.Source>map(
                            other -> offset -> Optional.of(other.log.integrity().copy(offset)))
                    .toList();
            return replica.log.integrity().repair(others, acceptLoss, () -> false);
        }

        private void heal() {
            replicas.forEach(this::scrub);
            for (Replica replica : replicas) {
                if (random.nextInt(3) == 0) {
                    repairUntilKilled(replica);
                }
                assertThat(repair(replica, false), is(empty()));
                assertThat(replica.log.integrity().needsRepair(), is(false));
                assertThat(readWhatIsReadable(replica), is(written));
            }
        }

        private void repairUntilKilled(Replica replica) {
            boolean endIsIntact = replica.log.integrity().damage().stream()
                    .allMatch(range ->
                            range.toOffset() <= replica.log.segments().getLast().baseOffset());
            if (!endIsIntact
                    || !replica.kit.disk.exists(
                            LogKit.segment(replica.log.segments().getLast().baseOffset()))) {
                return;
            }
            replica.directory.checkpoint();
            replica.kit.disk.dieAt(1 + random.nextInt(15));
            try {
                var _ = repair(replica, false);
            } catch (StorageFailure killed) {
                assertThat(killed.getMessage(), replica.kit.disk.isDark(), is(true));
            }
            replica.kit.disk.kill();
            replica.open();
            scrub(replica);
        }

        private void loseOneBatch() {
            List<Place> places = replicas.getFirst().places();
            int batch = random.nextInt(places.size());
            replicas.forEach(replica -> flip(replica.kit.disk, replica.places().get(batch)));
            replicas.forEach(this::scrub);
            Place lost = places.get(batch);
            for (boolean accepts : new boolean[] {false, false, true}) {
                assertThat(
                        repair(replicas.getFirst(), accepts).stream()
                                .map(range -> List.of(range.fromOffset(), range.toOffset(), range.lost()))
                                .toList(),
                        is(List.of(List.of(lost.offset(), lost.endOffset(), true))));
            }
            assertThat(Collections.frequency(replicas.getFirst().kit.events, "log.lost"), is(1));
            written.subMap(lost.offset(), lost.endOffset()).clear();
            heal();
        }
    }
}
