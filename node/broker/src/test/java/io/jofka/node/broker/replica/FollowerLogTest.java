package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FollowerLogTest {
    private static final PartitionSettings SETTINGS =
            PartitionSettings.of(TopicSettings.of(Map.of("durability", "replicated")), 86_400_000L, true, 100);

    private final BrokerKit kit = new BrokerKit();
    private final List<Throwable> bugs = new ArrayList<>();
    private final LogStore store = new DirectoryStore(kit.directory);
    private final FollowerLog follower = new FollowerLog(
            new TopicPartition(new UUID(9, 9), 0),
            SETTINGS,
            new LeaderOpener(1, TestFollowers.context(store, kit.wall, bugs), (_, _) -> false));

    @BeforeEach
    void open() {
        follower.open(store, _ -> {});
    }

    @AfterEach
    void close() {
        follower.close();
        kit.close();
    }

    private Log log() {
        return Objects.requireNonNull(follower.log());
    }

    private void append(ByteBuffer batch) {
        BatchFields.setBaseOffset(batch, 0, log().logEndOffset());
        follower.append(batch, List.of(BatchHeader.read(batch, 0)), 0);
    }

    /** A new leader must hide the records of a transaction whose marker it got while its disk was full. */
    @Test
    void anAbortedTransactionIsIndexedAlthoughTheDiskWasFullWhenItsMarkerCame() {
        append(Batches.transactional(7, (short) 0, 0, 1, List.of("a", "b")));
        ByteBuffer marker = new ControlRecord(ControlRecord.Outcome.ABORT, 0).toBatch(0, 1, 7, (short) 0, 1);
        kit.disk.limitFreeBytes(marker.remaining());
        assertThrows(StorageFailure.class, () -> append(marker));
        assertThat("the marker itself is written", log().logEndOffset(), is(3L));
        assertThrows(StorageFailure.class, () -> append(Batches.producer(8, 0, 0, 1, "too early")));
        assertThat(log().logEndOffset(), is(3L));
        follower.checkpoint();
        kit.disk.heal();

        append(Batches.producer(8, 0, 0, 1, "c"));
        assertThat(log().abortedIn(0, 4), contains(new AbortedTransaction(7, 0, 2, 3)));
        assertThat(follower.producers().stream().map(ProducerEntry::producerId).toList(), contains(7L, 8L));
    }

    @Test
    void aClearedLogForgetsItsProducersDespiteASnapshot() {
        append(Batches.transactional(7, (short) 0, 0, 1, List.of("a", "b")));
        follower.checkpoint();
        follower.clear();
        append(Batches.producer(8, 0, 0, 1, "c"));
        assertThat(log().logStartOffset(), is(2L));
        assertThat(follower.producers().stream().map(ProducerEntry::producerId).toList(), contains(8L));
    }

    @Test
    void aTruncationInsideABatchLeavesNoMarkerToFlush() {
        append(Batches.transactional(7, (short) 0, 0, 1, List.of("a", "b")));
        append(new ControlRecord(ControlRecord.Outcome.COMMIT, 0).toBatch(0, 1, 7, (short) 0, 1));
        follower.truncateTo(1);
        assertThat(follower.needsFlush(), is(false));
    }
}
