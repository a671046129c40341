package io.jofka.node.links.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.ControlRecord;
import io.jofka.api.sim.Seeds;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.AppendResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A real {@link CopyMachine} and a real leader machine follow a source that elects, compacts, trims and is created again. Responses are late,
 * cut off or lost, and the copy's leader fails at any step, also during its promotion. Local producers then use the ids of copied ones.
 */
final class LinkSim {
    private static final int STEPS = 150;
    private static final int CATCH_UP_STEPS = 2_000;
    private static final long FIRST_LOCAL_VALUE = 1_000_000;

    enum PlantedFault {
        REMEMBERED_PRODUCERS,
        COPIED_EPOCHS,
        NO_OVERLAP_CHECK,
        NO_STALE
    }

    /** No design can compare a log that has both lost its end and compacted the place, so a source does only one of the two. */
    private enum Kind {
        RELIABLE,
        COMPACTED,
        LOSING
    }

    /** A response on its way; a start offset if the request was for that. */
    private record Late(CopyMachine machine, long asked, long askedMs, SimSource.Response response, long start) {}

    private static final class Run {
        private final Random random;
        private final Set<PlantedFault> faults;
        private final Kind kind;
        private final SimSource source;
        private final SimCopy copy;
        private final SimGroup group;
        private @Nullable CopyMachine machine;
        private @Nullable Late late;
        private Optional<CopyStep.Stop> stop = Optional.empty();
        private int knownEpoch;
        private long nowMs;
        private long storedCompleteMs;
        private long highestSourceStart;
        private boolean hasExpiredUncopied;
        private long groupOffset;
        private long copiedGroupOffset;

        Run(long seed, Set<PlantedFault> faults) {
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.faults = faults;
            this.kind = List.of(Kind.values()).get(random.nextInt(Kind.values().length));
            this.source = new SimSource(random);
            this.copy = new SimCopy(random, faults);
            this.group = new SimGroup(seed);
        }

        void run() {
            int outage = 0;
            for (int i = 0; i < STEPS; i++) {
                nowMs += random.nextInt(20);
                outage = outage == 0 && random.nextInt(60) == 0 ? random.nextInt(70) : Math.max(0, outage - 1);
                changeSource();
                group.step();
                if (outage == 0) {
                    changeCopy();
                }
                checkCopy();
            }
            boolean isPlanned = random.nextBoolean() && catchUp();
            long end = copy.leader.highWatermark();
            copy.promote();
            // the copier of the old leadership still delivers
            deliver();
            List<Long> acknowledged = produceLocally();
            checkCopy();
            List<SimBatch.Entry> committed = copy.committed(0);
            assertThat(
                    "every acknowledged record is there once",
                    committed.stream()
                            .map(SimBatch.Entry::value)
                            .filter(value -> value >= FIRST_LOCAL_VALUE)
                            .toList(),
                    is(acknowledged));
            assertThat("no group skips a local record", copiedGroupOffset, lessThanOrEqualTo(end));
            if (isPlanned) {
                checkEqual(committed.stream()
                        .filter(entry -> entry.value() < FIRST_LOCAL_VALUE)
                        .toList());
            }
        }

        private void changeSource() {
            int event = random.nextInt(100);
            if (event < 40) {
                source.produce();
            } else if (event < 65) {
                source.replicate();
            } else if (event < 68) {
                source.elect();
            } else if (event < 72) {
                groupOffset = random.nextLong(source.highWatermark + 1);
            } else if (event < 80 && kind == Kind.COMPACTED) {
                source.compact(nowMs);
            } else if (event < 74) {
                source.trim();
                highestSourceStart = Math.max(highestSourceStart, source.start);
            } else if (event == 98 && kind == Kind.LOSING) {
                source.electUncleanly();
            } else if (event == 99 && kind == Kind.LOSING && random.nextInt(4) == 0) {
                source.createAgain();
            }
        }

        private void changeCopy() {
            int event = random.nextInt(100);
            if (event < 70) {
                copyOnce();
            } else if (event < 88) {
                copy.replicate();
            } else if (event < 91) {
                late = null;
                interrupt();
            } else if (event < 93) {
                copy.failOver();
                machine = null;
            } else if (event < 96) {
                syncGroup();
            } else {
                assertThat(
                        copy.produce(localBatch(0, 0, FIRST_LOCAL_VALUE)).orElseThrow(),
                        instanceOf(AppendResponse.Rejected.class));
            }
        }

        private void syncGroup() {
            long start = copy.leader.logStartOffset();
            copiedGroupOffset = GroupRules.limit(groupOffset, start, copy.leader.highWatermark());
            assertThat(copiedGroupOffset, lessThanOrEqualTo(groupOffset));
            if (copy.leader.highWatermark() >= source.highWatermark) {
                storedCompleteMs = nowMs;
            }
        }

        private void interrupt() {
            if (machine != null && !faults.contains(PlantedFault.NO_OVERLAP_CHECK)) {
                machine.interrupted();
            }
        }

        private void copyOnce() {
            if (late != null) {
                deliver();
            } else if (machine == null && copy.leader.highWatermark() == copy.end()) {
                machine = new CopyMachine(
                        copy.end(), faults.contains(PlantedFault.NO_OVERLAP_CHECK) ? Optional.empty() : copy.last());
            } else if (knownEpoch != source.epoch) {
                knownEpoch = source.epoch;
                interrupt();
            } else if (machine != null && stop.isEmpty()) {
                copy.moveStart(machine.start(copy.leader.highWatermark()));
                late = new Late(machine, machine.request(), nowMs, source.fetch(machine.request()), source.start);
            }
        }

        private void deliver() {
            Late arrived = late;
            late = null;
            if (arrived == null
                    || machine == null
                    || !arrived.machine().equals(machine)
                    || arrived.asked() != machine.request()) {
                return;
            }
            CopyStep step = CopyStep.NOTHING;
            SimSource.Response response = arrived.response();
            if (arrived.asked() == CopyMachine.FIND_START) {
                hasExpiredUncopied |= arrived.start() > copy.end();
                step = machine.startFound(
                        arrived.start(), copy.leader.producers().openProducers());
            } else if (response.batches().isEmpty()) {
                machine.outOfRange();
            } else {
                long retentionMs =
                        faults.contains(PlantedFault.NO_STALE) ? Long.MAX_VALUE : SimSource.DELETE_RETENTION_MS;
                step = machine.fetched(
                        response.batches().get(),
                        response.highWatermark(),
                        response.start(),
                        arrived.askedMs(),
                        new CopyMachine.Topic(kind == Kind.COMPACTED, false, retentionMs, storedCompleteMs));
            }
            switch (step) {
                case CopyStep.Append append
                when copy.copy(append) instanceof AppendResponse.Done -> machine.appended(append);
                case CopyStep.Append _ ->
                    assertThat("only a promoted copy rejects", CopyEpochs.isCopy(copy.epoch), is(false));
                case CopyStep.Stop stopped -> stopped(stopped);
                case CopyStep.Retry retry -> throw new AssertionError(retry.detail());
                case CopyStep.Nothing _ -> {}
            }
        }

        private void stopped(CopyStep.Stop stopped) {
            boolean hasCause = stopped.state() == LinkedTopicRow.State.DIVERGED
                    ? source.hasLostRecords
                    : hasExpiredUncopied
                            || (kind == Kind.COMPACTED && nowMs - storedCompleteMs >= SimSource.DELETE_RETENTION_MS);
            assertThat(stopped + " has a cause", hasCause, is(true));
            stop = Optional.of(stopped);
        }

        /** Without further faults, the copy catches up or has stopped. Returns whether a planned promotion may go ahead. */
        private boolean catchUp() {
            source.settle();
            for (int i = 0; i < CATCH_UP_STEPS && stop.isEmpty(); i++) {
                copyOnce();
                copy.replicate();
                if (late == null
                        && knownEpoch == source.epoch
                        && machine != null
                        && machine.isCompared()
                        && copy.leader.highWatermark() == source.highWatermark) {
                    // a response from before the last election cannot have been the one that compared
                    copyOnce();
                    syncGroup();
                    return true;
                }
            }
            assertThat("the copy catches up or names why not", stop.isPresent(), is(true));
            return false;
        }

        private void checkCopy() {
            boolean hasOwn = false;
            for (SimCopy.Stored stored : copy.log) {
                assertThat(
                        "the epoch says what is copied",
                        CopyEpochs.isCopy(stored.header().leaderEpoch()),
                        is(stored.isCopied()));
                assertThat("no copied batch follows an own one", hasOwn && stored.isCopied(), is(false));
                hasOwn |= !stored.isCopied();
                // the copy fills offsets that the source has deleted
                if (stored.isCopied() && stored.header().lastOffset() >= highestSourceStart) {
                    assertThat(
                            "the source has served the batch",
                            source.served.contains(SimSource.identity(SourceBatch.read(stored.bytes(), 0))),
                            is(true));
                }
            }
            assertThat(
                    "only the source deletes records",
                    copy.leader.logStartOffset(),
                    lessThanOrEqualTo(highestSourceStart));
            if (random.nextInt(10) == 0 || !CopyEpochs.isCopy(copy.epoch)) {
                assertThat(
                        "aborted records that are readable",
                        copy.committed(0).stream()
                                .filter(entry -> source.isAborted(entry.value()))
                                .toList(),
                        empty());
            }
        }

        private void checkEqual(List<SimBatch.Entry> copied) {
            long from = Math.max(source.start, copy.leader.logStartOffset());
            List<SimBatch.Entry> original = source.committed(from);
            if (kind == Kind.COMPACTED) {
                assertThat("the newest value of each key", table(copied), is(table(original)));
            } else {
                assertThat(
                        copied.stream().filter(entry -> entry.offset() >= from).toList(), is(original));
            }
            if (groupOffset <= source.highWatermark) {
                assertThat(copiedGroupOffset, is(groupOffset));
            }
        }

        private static Map<Integer, SimBatch.Entry> table(List<SimBatch.Entry> entries) {
            Map<Integer, SimBatch.Entry> table = new TreeMap<>();
            entries.forEach(entry -> table.put(entry.key(), entry));
            table.values().removeIf(SimBatch.Entry::isTombstone);
            return table;
        }

        /** Each producer writes two batches; the first one does so in transactions. Returns the acknowledged values. */
        private List<Long> produceLocally() {
            List<Long> acknowledged = new ArrayList<>();
            for (int sequence = 0; sequence < 2; sequence++) {
                for (int producer = 0; producer < SimSource.PRODUCERS; producer++) {
                    long value = FIRST_LOCAL_VALUE + acknowledged.size();
                    sendUntilAcknowledged(localBatch(producer, sequence, value));
                    if (producer == 0) {
                        sendUntilAcknowledged(new SimBatch(
                                0, 0, value, producer, -1, true, Optional.of(ControlRecord.Outcome.COMMIT), List.of()));
                    }
                    acknowledged.add(value);
                }
            }
            return acknowledged;
        }

        private static SimBatch localBatch(long producer, int sequence, long value) {
            return new SimBatch(
                    0,
                    0,
                    value,
                    producer,
                    sequence,
                    producer == 0,
                    Optional.empty(),
                    List.of(new SimBatch.Entry(0, 0, value, false)));
        }

        private void sendUntilAcknowledged(SimBatch batch) {
            while (copy.produce(batch).isEmpty() && random.nextInt(4) == 0) {
                copy.failOver();
            }
            copy.replicate();
            assertThat(copy.response().orElseThrow(), instanceOf(AppendResponse.Done.class));
        }
    }

    @Test
    void aCopyEqualsItsSourceOrNamesWhyNot() {
        Seeds.of(2_000).forEach(seed -> new Run(seed, Set.of()).run());
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedFaultIsFound(PlantedFault fault) {
        assertThrows(AssertionError.class, () -> {
            for (long seed = 1; seed <= 2_000; seed++) {
                new Run(seed, Set.of(fault)).run();
            }
        });
    }
}
