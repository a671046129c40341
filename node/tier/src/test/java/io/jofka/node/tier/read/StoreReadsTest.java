package io.jofka.node.tier.read;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.RemoteReads.Batches;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.TestObjects;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.store.SimulatedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In virtual time, with a store that answers all waiting requests every 100 ms. */
class StoreReadsTest {
    private static final int MIB = 1 << 20;
    private static final int BLOCK = 250_000;

    private final List<Runnable> waiting = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final SimulatedStore store = new SimulatedStore(waiting::add);
    private final SimulatedClock clock = new SimulatedClock();
    private final NodeContext node = SimulatedContext.of(1, clock, (type, _, _) -> events.add(type));
    private final TestObjects objects = new TestObjects("g/t/0/");
    private RemoteLog log = new RemoteLog("g/t/0/", 0, 0, RemoteLog.ManifestRef.NONE);

    private StoreReads reads(int cacheBytes) {
        return new StoreReads(store, node, Runnable::run, cacheBytes);
    }

    private static ByteBuffer batch(long offset, long timestampMs, String... values) {
        return io.jofka.node.broker.replica.Batches.of(timestampMs, values)
                .putLong(BatchFields.BASE_OFFSET, offset)
                .putInt(BatchFields.LEADER_EPOCH, 0);
    }

    /** Each block has one record, whose timestamp is its offset. */
    private void upload(int count, int blocks, int blockBytes, AbortedTransaction... aborted) {
        String value = "x".repeat(blockBytes);
        for (int i = 0; i < count; i++) {
            log = objects.append(
                    LongStream.range(log.remoteEnd(), log.remoteEnd() + blocks)
                            .mapToObj(offset -> batch(offset, offset, value))
                            .toList(),
                    List.of(aborted));
        }
        store.objects().putAll(objects.objects);
    }

    private void respond() {
        List<Runnable> due = List.copyOf(waiting);
        assertThat("a reader waits for nothing", due.size(), greaterThan(0));
        waiting.clear();
        clock.advanceMs(100);
        due.forEach(Runnable::run);
    }

    private <T> CompletableFuture<T> finish(CompletableFuture<T> future) {
        while (!future.isDone()) {
            respond();
        }
        return future;
    }

    @Test
    void theFirstRecordTakesThreeRequests() {
        upload(5, 8, BLOCK);
        assertThat(
                finish(reads(64 * MIB).read(log, 18, MIB, true)).join().slice().baseOffset(), is(18L));
        assertThat(store.calls(), hasSize(3));
    }

    @Test
    void aTimeIsFoundWithThreeRequests() {
        upload(20, 8, 100);
        assertThat(
                finish(reads(MIB).findByTimestamp(log, 77)).join().orElseThrow().offset(), is(77L));
        assertThat(store.calls(), hasSize(3));
    }

    @Test
    void theManifestTellsWhichObjectsARetentionKeeps() {
        upload(4, 2, 100);
        StoreReads reads = reads(MIB);
        DataObject last = finish(reads.manifest(log)).join().getObjects(3);
        long nowMs = last.getWrittenMs() + 1_000;
        Retention oneObject = new Retention(-1, last.getBatchBytes());
        assertThat(reads.firstRetained(log, new Retention(nowMs, -1), nowMs, 0).join(), is(0L));
        assertThat(reads.firstRetained(log, new Retention(999, -1), nowMs, 0).join(), is(8L));
        assertThat(reads.firstRetained(log, oneObject, nowMs, 0).join(), is(6L));
        assertThat(
                reads.firstRetained(log, oneObject, nowMs, last.getBatchBytes()).join(), is(8L));
        assertThat(store.calls(), hasSize(1));
    }

    @Test
    void aCommittedReadNeedsOnlyTheTrailerOfItsOwnObject() {
        upload(50, 2, 100, new AbortedTransaction(7, 0, 99, 0), new AbortedTransaction(8, 3, 98, 0));
        Batches read = finish(reads(MIB).read(log, 2, 1, true)).join();
        assertThat(read.aborted().stream().map(AbortedTransaction::producerId).toList(), contains(7L));
        assertThat(store.calls(), hasSize(3));
    }

    @Test
    void aReaderThatGivesUpDoesNotCancelTheLoad() {
        upload(1, 4, 100);
        StoreReads reads = reads(MIB);
        for (int i = 0; i < 3; i++) {
            assertThat(reads.read(log, 2, MIB, true).cancel(true), is(true));
            respond();
        }
        assertThat(reads.read(log, 2, MIB, true).resultNow().slice().nextOffset(), is(4L));
        assertThat(store.calls(), hasSize(3));
    }

    @ParameterizedTest
    @CsvSource({"64,5,64", "32,5,64", "64,80,4"})
    void oneReaderGetsMoreThanFiveMegabytesPerRoundTrip(int cacheMib, int count, int blocks) {
        upload(count, blocks, BLOCK);
        int rounds = readAll(cacheMib * MIB, 1);
        assertThat(log.manifest().dataBytes() / rounds, greaterThan(5_000_000L));
        assertThat(loadedBytes(), lessThanOrEqualTo(log.manifest().dataBytes() + MIB));
    }

    @ParameterizedTest
    @CsvSource({"10", "500"})
    void manyReadersFinishWithinTheLimitOfTheCache(int readers) {
        upload(50, 20, 64_000);
        readAll(8 * MIB, readers);
        assertThat(loadedBytes(), lessThanOrEqualTo(2 * log.manifest().dataBytes()));
    }

    @Test
    void aBatchLargerThanTheCacheIsRead() {
        upload(2, 2, 2 * MIB);
        StoreReads reads = reads(MIB);
        for (long offset = 0; offset < 4; offset++) {
            finish(reads.read(log, offset, MIB, true)).join();
            assertThat(reads.read(log, offset, MIB, true).resultNow().slice().nextOffset(), is(offset + 1));
        }
    }

    private long loadedBytes() {
        return (long)
                node.metrics().get("jofka.tier.read.bytes").functionCounter().count();
    }

    /** Each reader has its own share of the log, and drops unfinished reads as fetches do. Returns the round trips. */
    private int readAll(int cacheBytes, int readers) {
        StoreReads reads = reads(cacheBytes);
        long share = log.remoteEnd() / readers;
        long[] next = LongStream.range(0, readers).map(i -> i * share).toArray();
        for (int round = 0; round < 1_000; round++) {
            for (int i = 0; i < readers; i++) {
                while (next[i] < (i + 1) * share) {
                    CompletableFuture<Batches> read = reads.read(log, next[i], MIB, true);
                    if (!read.isDone()) {
                        break;
                    }
                    assertThat(read.join().slice().baseOffset(), is(next[i]));
                    next[i] = read.join().slice().nextOffset();
                }
            }
            assertThat(node.metrics().get("jofka.tier.cache.bytes").gauge().value(), lessThanOrEqualTo((double)
                    cacheBytes));
            if (IntStream.range(0, readers).allMatch(i -> next[i] >= (i + 1) * share)) {
                return round;
            }
            respond();
        }
        throw new AssertionError("The readers do not finish");
    }

    @Test
    void aDamagedBlockFailsAloneAndIsLoadedAgainLater() {
        upload(1, 3, 1_000);
        byte[] object = Objects.requireNonNull(
                store.objects().get(ObjectKey.of(objects.manifest, objects.manifest.getObjects(0))));
        object[1_500] ^= 1;
        StoreReads reads = reads(MIB);
        assertThat(finish(reads.read(log, 0, MIB, true)).join().slice().nextOffset(), is(1L));
        assertThat(reads.read(log, 1, MIB, true).exceptionNow().getMessage(), containsString("damaged at offset 1"));
        assertThat(reads.read(log, 2, MIB, true).resultNow().slice().nextOffset(), is(3L));
        assertThat(store.calls(), hasSize(3));
        assertThat(events, contains("tier.read.failed"));
        object[1_500] ^= 1;
        clock.advanceMs(1_001);
        assertThat(finish(reads.read(log, 1, MIB, true)).join().slice().nextOffset(), is(3L));
    }

    @Test
    void readersFailAtOnceWhileTheStoreIsSilent() {
        upload(1, 3, 100);
        StoreReads reads = reads(MIB);
        CompletableFuture<Batches> first = reads.read(log, 0, MIB, true);
        clock.advanceMs(6_000);
        assertThat(
                reads.read(log, 1, MIB, true).exceptionNow().getMessage(), is("The store is slow or does not answer"));
        finish(first).join();
        assertThat(reads.read(log, 1, MIB, true).resultNow().slice().nextOffset(), is(3L));
    }

    @Test
    void slowLoadsOfLargeBatchesDoNotHoldUpOthers() {
        upload(1, 3, 3 * MIB);
        upload(1, 1, 100);
        StoreReads reads = reads(8 * MIB);
        finish(reads.read(log, 0, 1, true)).join();
        var large = List.of(reads.read(log, 1, 1, true), reads.read(log, 2, 1, true));
        Runnable slow = waiting.removeFirst();
        clock.advanceMs(6_000);
        assertThat(finish(reads.read(log, 3, 1, true)).join().slice().nextOffset(), is(4L));
        slow.run();
        assertThat(finish(large.getLast()).join().slice().nextOffset(), is(3L));
    }

    @Test
    void readsAndSearchesMatchAListOfRecords() {
        Seeds.of(40).forEach(seed -> new StoreReadsTest().compareWithAList(seed));
    }

    /** With gaps, unordered timestamps, and a log start that may lie inside a batch. */
    private void compareWithAList(long seed) {
        Random random = new Random(seed);
        List<TimestampedOffset> records = new ArrayList<>();
        long offset = 0;
        for (int object = 0; object < 5; object++) {
            List<ByteBuffer> blocks = new ArrayList<>();
            for (int block = random.nextInt(4); block >= 0; block--) {
                ByteBuffer bytes = ByteBuffer.allocate(1_000);
                for (int batch = random.nextInt(3); batch >= 0; batch--) {
                    offset += random.nextInt(4) / 3 * 5L;
                    bytes.put(batch(offset, random.nextInt(100), "a", "b"));
                    offset += 2;
                }
                blocks.add(bytes.flip());
                records.addAll(records(bytes));
            }
            log = objects.append(blocks, List.of());
        }
        store.objects().putAll(objects.objects);
        long end = records.get(random.nextInt(records.size() / 2) * 2).offset() + (random.nextBoolean() ? 2 : 0);
        RemoteLog part = new RemoteLog(log.directory(), random.nextLong(end + 1), end, log.manifest());
        records.removeIf(one -> one.offset() < part.logStart() || one.offset() >= end);
        StoreReads reads = reads(1 << random.nextInt(12, 22));
        List<TimestampedOffset> read = new ArrayList<>();
        for (long next = part.logStart(); next < end; ) {
            LogSlice slice = finish(reads.read(part, next, random.nextInt(600), true))
                    .join()
                    .slice();
            read.addAll(records(slice.toBuffer()));
            assertThat(slice.nextOffset(), greaterThan(next));
            next = slice.nextOffset();
        }
        read.removeIf(one -> one.offset() < part.logStart());
        assertThat(read, is(records));
        assertThat(
                finish(reads.maxTimestamp(part)).join(),
                is(records.stream().max(Comparator.comparingLong(TimestampedOffset::timestampMs))));
        IntStream.range(0, 102)
                .forEach(time -> assertThat(
                        finish(reads.findByTimestamp(part, time)).join(),
                        is(records.stream()
                                .filter(one -> one.timestampMs() >= time)
                                .findFirst())));
    }

    private static List<TimestampedOffset> records(ByteBuffer batches) {
        List<TimestampedOffset> records = new ArrayList<>();
        BatchSequence.of(batches.duplicate(), InflationLimits.defaults())
                .forEach(batch ->
                        batch.forEach(one -> records.add(new TimestampedOffset(one.offset(), one.timestampMs(), 0))));
        return records;
    }
}
