package io.jofka.node.storage.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.ControlRecord.Outcome;
import io.jofka.api.batch.InflationLimits;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity.OpenTransactionsAt;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A history has one word for each offset: a record (r), commit marker (c) or abort marker (a), then the producer id and
 * its epoch. The batches with an exclamation mark are damaged; a dash is an offset without a producer.
 */
class MarkerPlanTest {
    private final LogKit kit = new LogKit();
    private LogDirectory directory = kit.open();
    private Log log = LogKit.log(directory, LogKit.SMALL);

    private void write(String history) {
        Map<Long, Long> open = new HashMap<>();
        for (String word : history.split(" ", -1)) {
            long offset = log.logEndOffset();
            long producer = Long.parseLong(word.substring(1, 2));
            short epoch = (short) (word.charAt(2) - '0');
            if (word.startsWith("r")) {
                BatchBuilder batch = new BatchBuilder(Compression.NONE, -1)
                        .producer(producer, epoch, 0)
                        .transactional();
                batch.append(1, null, LogKit.bytes(word), List.of());
                LogKit.append(log, batch.build(offset, 0));
                open.putIfAbsent(producer, offset);
            } else {
                Outcome outcome = word.startsWith("a") ? Outcome.ABORT : Outcome.COMMIT;
                LogKit.append(log, new ControlRecord(outcome, 0).toBatch(offset, 0, producer, epoch, 1));
                Long first = open.remove(producer);
                if (outcome == Outcome.ABORT && first != null) {
                    long stable = open.values().stream().reduce(offset + 1, Math::min);
                    log.addAborted(new Log.AbortedTransaction(producer, first, offset, stable));
                }
            }
            if (word.endsWith("!")) {
                Log.SegmentInfo last = log.segments().getLast();
                kit.disk.flipBit(LogKit.segment(last.baseOffset()), last.sizeBytes() - 1, 0);
            }
        }
    }

    private String history(long from) {
        List<String> words = new ArrayList<>();
        log.scan(from, header -> {
            String kind = "r";
            if (header.isControl()) {
                Outcome outcome = ControlRecord.parse(LogKit.records(log, header.baseOffset(), header.nextOffset(), 1)
                                .getFirst())
                        .orElseThrow()
                        .outcome();
                kind = outcome == Outcome.ABORT ? "a" : "c";
            }
            return words.add(header.hasProducerId() ? kind + header.producerId() + header.producerEpoch() : "-");
        });
        return String.join(" ", words);
    }

    private void restartWithoutIndex() throws IOException {
        log.writeSnapshot(new Log.StateSnapshot(log.flush(), new byte[0]));
        directory.close();
        kit.disk.deleteIfExists(LogKit.file(LogPaths.ABORTED));
        directory = kit.open();
        log = LogKit.log(directory, LogKit.SMALL);
    }

    /** Returns the causes. */
    private String accept(OpenTransactionsAt snapshot) {
        log.integrity().startScrub();
        while (log.integrity().isScrubbing()) {
            var _ = log.integrity().scrub(1 << 20);
        }
        return String.join(
                " ",
                log.integrity().repair(List.of(), true, snapshot, () -> false).stream()
                        .map(DamagedRange::cause)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "r73 c73! r73 a73 r73 c73,  r73 c73 r73 a73 r73 c73",
        "r73 a73! r73 c73,          r73 a73 r73 c73",
        "r73 c74! r74,              r73 c73 r74",
        "r73 c73! r73! a73! r73,    r73 c73 a73 r73",
        "r73 r81 c73! c81! r81 a81 r73 a73,  r73 r81 c81 c73 r81 a81 r73 a73",
        "r73 c73! r81 a81,          r73 c73 r81 a81",
        "r73 r73! c73,              r73 - c73",
        "r73 r73! a73,              r73 - a73",
        "r81 r73 c73! r73 a73 r81! c81 r81 a81,  r81 r73 c73 r73 a73 - c81 r81 a81",
    })
    void intactIndexTellsTheOutcome(String before, String after) {
        write(before);
        assertThat(accept(OpenTransactionsAt.START), not(containsString("unknown")));
        assertThat(history(0), is(after));
    }

    @Test
    void transactionFromAnEarlierSegmentIsNotAbortedByAReplay() {
        write("r73");
        while (log.segments().size() < 2) {
            LogKit.append(log, 0, 1, "value");
        }
        write("c73! r73 a73");
        var _ = accept(OpenTransactionsAt.START);
        assertThat(AbortedScan.from(0, log, InflationLimits.defaults()), is(log.abortedIn(0, log.logEndOffset())));
    }

    @Test
    void transactionThatMayBeOpenIsNamedAndNotCommitted() {
        write("r73 r73! r73");
        assertThat(accept(OpenTransactionsAt.START), endsWith("producer 7 from offset 0 is unknown, it is left open"));
        assertThat(history(0), is("r73 - r73"));
    }

    @Test
    void snapshotTellsWhichTransactionHasEnded() {
        write("r81 r73 c73! r73");
        assertThat(accept(new OpenTransactionsAt(4, Map.of(8L, 0L, 7L, 3L))), not(containsString("unknown")));
        assertThat(history(0), is("r81 r73 c73 r73"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void indexIsFlushedWithTheMarkers(long seed) {
        write("r73 a73 r73 c73");
        var _ = log.flush();
        kit.disk.crash(seed);
        assertThat(LogKit.log(kit.open(), LogKit.SMALL).abortedIn(0, 4), hasSize(1));
    }

    @Test
    void transactionIsAbortedAndNamedIfItsMarkerAndTheIndexAreLost() throws IOException {
        write("r73 c73 r73 a73! r73 c73");
        restartWithoutIndex();
        String note = "producer 7 from offset 2 is unknown, its records before these offsets count as aborted";
        assertThat(accept(new OpenTransactionsAt(6, Map.of())), endsWith(note));
        assertThat(kit.eventDetails, hasItem(endsWith(note)));
        log.integrity().restoreAborted();
        assertThat(log.abortedIn(0, 6), is(List.of(new Log.AbortedTransaction(7, 2, 3, 4))));
    }

    @Test
    void commitThatRaisesTheEpochNeedsNoIndex() throws IOException {
        write("r81 a81 r73 r73! c74");
        restartWithoutIndex();
        assertThat(accept(OpenTransactionsAt.START), not(containsString("unknown")));
        assertThat(history(2), is("r73 - c74"));
    }

    @Test
    void lossIsNotAcceptedIfAnUnknownTransactionWouldBeCommitted() throws IOException {
        write("r73 r81 a81! r81 c73 c81");
        restartWithoutIndex();
        assertThat(
                assertThrows(StorageFailure.class, () -> accept(OpenTransactionsAt.START))
                        .getMessage(),
                containsString("producer 8 from offset 1"));
        assertThat(log.integrity().damage(), hasSize(1));
    }

    @ParameterizedTest
    @CsvSource({"r73 c73 r73 a73, false, r73 c73 -", "r73 a73, true, r73 a73"})
    void transactionsBeforeAMissingEndGetTheirMarkers(String before, boolean indexIsLost, String after)
            throws IOException {
        write(before);
        log.writeSnapshot(new Log.StateSnapshot(log.flush(), new byte[0]));
        directory.checkpoint();
        try (LogSlice first = log.read(0, 1, 1, true)) {
            kit.disk.cutFile(LogKit.segment(0), first.toBuffer().remaining());
        }
        kit.disk.kill();
        if (indexIsLost) {
            kit.disk.deleteIfExists(LogKit.file(LogPaths.ABORTED));
        }
        log = LogKit.log(kit.open(), LogKit.SMALL);
        String cause = log.integrity().acceptMissingEnd().orElseThrow().cause();
        assertThat(cause.contains("producer 7 from offset 0"), is(indexIsLost));
        assertThat(history(0), is(after));
        log.integrity().restoreAborted();
        assertThat(log.abortedIn(0, 1), hasSize(indexIsLost ? 1 : 0));
    }
}
