package io.jofka.node.queues.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.node.common.SystemClock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.records.MemoryImages;
import io.jofka.node.rest.MemoryLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class QueueReaderTest {
    @Test
    void aRecordOfALaterLeaderIsNotTheOneThatWasLocked() {
        MemoryImages images = new MemoryImages();
        TopicPartition partition =
                new TopicPartition(images.topic("jobs", 1, Map.of()).id(), 0);
        MemoryLog log = new MemoryLog();
        BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
        batch.append(0, null, ByteBuffer.allocate(1), List.of());
        long offset = log.appendRaw(partition, batch.build(0, 1));
        QueueReader reader = new QueueReader(log, log, images, new SystemClock(), _ -> 0);
        Range.Builder range = Range.newBuilder()
                .setPartition(Ids.toProto(partition))
                .setFirst(offset)
                .setCount(1);

        assertThat(
                reader.cursor().read(partition, range.setMaxEpoch(1).build(), offset),
                instanceOf(QueueReader.Found.Present.class));
        assertThat(reader.cursor().read(partition, range.setMaxEpoch(0).build(), offset), is(QueueReader.REPLACED));
    }
}
