package io.jofka.node.backup.save;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CutReaderTest {
    /** Interleaves the transactions of three producers, which keep their epochs, with plain records, and cuts at each offset. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aCutHasExactlyTheRecordsThatWereCommittedBeforeItsEnd(long seed) {
        Random random = new Random(seed);
        List<BatchReader> log = new ArrayList<>();
        Map<Integer, List<Long>> open = new HashMap<>();
        Set<Long> committed = new TreeSet<>();
        List<List<Long>> expected = new ArrayList<>();
        for (long offset = 0; offset < 200; offset++) {
            int producer = random.nextInt(4);
            ByteBuffer batch;
            if (producer > 0 && random.nextInt(3) == 0) {
                boolean commits = random.nextBoolean();
                List<Long> ended = open.remove(producer);
                committed.addAll(commits && ended != null ? ended : List.of());
                batch = new ControlRecord(commits ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT, 0)
                        .toBatch(offset, 0, producer, (short) 0, 1);
            } else {
                BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
                (producer > 0 ? builder.producer(producer, (short) 0, 0).transactional() : builder)
                        .append(1, null, null, List.of());
                batch = builder.build(offset, 0);
                (producer > 0 ? open.computeIfAbsent(producer, first -> new ArrayList<>()) : committed).add(offset);
            }
            log.add(BatchReader.of(batch, batch.position(), InflationLimits.ANY_SIZE));
            expected.add(List.copyOf(committed));
        }
        CutReader reader = new CutReader((offset, isCommitted) -> {
            int next = Math.min(log.size(), (int) offset + 1 + random.nextInt(9));
            return new CutReader.Page(log.subList((int) offset, next), next, false);
        });

        for (int end = 1; end <= log.size(); end++) {
            List<Long> read = new ArrayList<>();
            reader.readUnstable(0, end, batch -> read.add(batch.header().baseOffset()));
            assertThat(read, is(expected.get(end - 1)));
        }
    }

    @Test
    void deletedRecordsAreNoticed() {
        CutReader reader = new CutReader((offset, isCommitted) -> new CutReader.Page(List.of(), 9, true));

        reader.readStable(0, 5, batch -> {});

        assertThat(reader.hasMissedRecords(), is(true));
    }
}
