package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Aborts the copied transactions that were open when a partition was promoted, before its leader accepts any record. Nobody else
 * would end them, and a local producer with the same id would continue them. If the leader fails, the next one does the same.
 *
 * @param ordinary prepares the logs that are not copies; a copy gets its lost records back from its source
 */
record PromotionAborts(Clock clock, LeaderOpener.Preparation ordinary) implements LeaderOpener.Preparation {
    @Override
    public void run(TopicPartition partition, Log log, int leaderEpoch, ProducerState producers) {
        if (CopyEpochs.isCopy(leaderEpoch)) {
            return;
        }
        for (ProducerEntry open : producers.copiedTransactions()) {
            ByteBuffer marker =
                    ProducerEntry.abortMarkerOfCopy(open.producerId(), log.logEndOffset(), leaderEpoch, clock.wallMs());
            log.append(new ByteBuffer[] {marker}, List.of(BatchHeader.read(marker, marker.position())));
        }
        ordinary.run(partition, log, leaderEpoch, producers);
    }
}
