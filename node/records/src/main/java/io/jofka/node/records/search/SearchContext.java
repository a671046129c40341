package io.jofka.node.records.search;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.records.read.Lookups;
import io.jofka.node.records.read.Position;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.List;

/** What the searches of a node share. */
public record SearchContext(
        DataContext data, MetadataImages images, PartitionServices log, int nodeId, ScanSlots slots) {
    /** Sets the current offsets of the partitions. Throws a problem if a leader does not know them. */
    void refreshOffsets(List<Position> positions) {
        log.offsets()
                .awaitAcknowledged(positions.stream().map(Position::partition).toList());
        for (Position position : positions) {
            position.offsets(Lookups.getOrThrow(log.offsets().offsets(position.partition(), -1)));
        }
    }
}
