package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.Compression;
import io.jofka.sdk.consume.FetchBuffer.InFlightFetch;
import io.jofka.sdk.error.DataException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class FetchBufferTest {
    private static final PartitionName A = new PartitionName("t", 0);
    private static final PartitionName B = new PartitionName("t", 1);

    private final FetchBuffer buffer = new FetchBuffer(200, 10_000);

    /** Records from one offset to before another, in one batch. */
    private static FetchedBatches chunk(long from, long to) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        for (long i = from; i < to; i++) {
            builder.append(1, null, ByteBuffer.allocate(20), List.of());
        }
        return new FetchedBatches(builder.build(from, 0), to);
    }

    private List<InFlightFetch> orders() {
        return buffer.beginFetches((partition, isAtEnd) -> true);
    }

    private List<Long> offsets(int max) {
        return buffer.take(max).stream().map(found -> found.record().offset()).toList();
    }

    @Test
    void readingBeginsWithinABatchAndGoesOnBehindIt() {
        buffer.add(A, 3);
        InFlightFetch order = orders().get(0);
        assertThat(order.offset(), is(3L));
        buffer.fill(order, chunk(0, 6), 6);
        assertThat(offsets(2), contains(3L, 4L));
        assertThat(buffer.position(A), is(5L));
        assertThat(buffer.lag(A), is(1L));
        assertThat(offsets(10), contains(5L));
        assertThat(offsets(10), empty());
    }

    @Test
    void whatIsNotReturnedIsNoLag() {
        buffer.add(A, 0);
        buffer.fill(orders().get(0), chunk(0, 6), 9);
        assertThat(offsets(10), hasSize(6));
        assertThat(buffer.lag(A), is(3L));
        // three aborted records
        buffer.fill(orders().get(0), new FetchedBatches(ByteBuffer.allocate(0), 9), 9);
        assertThat(buffer.lag(A), is(0L));
        assertThat(buffer.position(A), is(9L));
    }

    @Test
    void aPartitionIsFetchedOnceAndAgainWhenLittleIsLeft() {
        buffer.add(A, 0);
        InFlightFetch order = orders().get(0);
        assertThat("it is on its way", orders(), empty());
        buffer.fill(order, chunk(0, 20), 100);
        assertThat("there is enough", orders(), empty());
        offsets(20);
        buffer.take(1);
        assertThat(orders().get(0).offset(), is(20L));
    }

    @Test
    void aFetchFromBeforeASeekIsWorthless() {
        buffer.add(A, 0);
        InFlightFetch late = orders().get(0);
        buffer.seek(A, 10);
        assertThat(buffer.fill(late, chunk(0, 5), 20), is(false));
        assertThat(offsets(10), empty());
        buffer.fill(orders().get(0), chunk(8, 12), 20);
        assertThat(offsets(10), contains(10L, 11L));
    }

    @Test
    void aPartitionThatCameBackDoesNotTakeWhatWasFetchedBeforeItWent() {
        buffer.add(A, 0);
        InFlightFetch late = orders().get(0);
        buffer.remove(A);
        buffer.add(A, 7);
        buffer.fill(late, chunk(0, 5), 20);
        assertThat(buffer.position(A), is(7L));
        assertThat(offsets(10), empty());
    }

    @Test
    void partitionsTakeTurnsAndPausedOnesGiveNothing() {
        buffer.add(A, 0);
        buffer.add(B, 0);
        for (InFlightFetch order : orders()) {
            buffer.fill(order, chunk(0, 4), 4);
        }
        List<FetchedRecord> first = buffer.take(2);
        List<FetchedRecord> second = buffer.take(2);
        assertThat(first.get(0).partition().equals(second.get(0).partition()), is(false));
        buffer.pause(A, true);
        assertThat(
                buffer.take(10).stream()
                        .map(FetchedRecord::partition)
                        .distinct()
                        .toList(),
                contains(B));
        buffer.pause(A, false);
        assertThat(buffer.take(10), hasSize(2));
    }

    @Test
    void aFullPausedPartitionDoesNotKeepOthersFromBeingFetched() {
        buffer.add(A, 0);
        buffer.fill(orders().get(0), chunk(0, 1000), 1000);
        buffer.add(B, 0);
        assertThat("the buffer is full", orders(), empty());
        buffer.pause(A, true);
        assertThat(orders().stream().map(InFlightFetch::partition).toList(), contains(B));
    }

    @Test
    void aDamagedBatchIsToldAtItsOffsetUntilSomebodySeeksBehindIt() {
        buffer.add(A, 0);
        BatchBuilder builder = new BatchBuilder(Compression.GZIP, -1);
        builder.append(1, null, ByteBuffer.allocate(20), List.of());
        ByteBuffer bytes = builder.build(0, 0);
        bytes.putInt(BatchFields.HEADER_SIZE, 0);
        buffer.fill(orders().get(0), new FetchedBatches(bytes, 1), 5);
        assertThrows(DataException.class, () -> buffer.take(10));
        assertThrows(DataException.class, () -> buffer.take(10));
        assertThat(buffer.position(A), is(0L));
        buffer.seek(A, 1);
        buffer.fill(orders().get(0), chunk(1, 3), 5);
        assertThat(offsets(10), contains(1L, 2L));
    }
}
