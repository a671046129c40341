package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.QueueConfigs;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.queues.proto.Start;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;

/** Defines the queues of a lost cluster again, starting at their first unfinished records. Pure. */
record LostQueues(
        ClusterImage lost,
        Map<Long, Map<TopicPartition, Long>> positions,
        ToLongBiFunction<TopicPartition, Long> clamp) {
    /** Ids are revisions of the table. This leaves some for the queues that clients create during the restore. */
    private static final long ID_MARGIN = 1_000_000;

    List<List<MetadataRecord>> records(ClusterImage own, Consumer<String> notes) {
        List<List<MetadataRecord>> queues = new ArrayList<>();
        lost.table(QueueCatalog.TABLE).rows().forEach((name, row) -> {
            long id = own.table(QueueCatalog.TABLE).revision() + ID_MARGIN + queues.size();
            Definition.Builder queue = QueueKind.parse(Definition.parser(), row.toByteArray()).toBuilder();
            for (Source.Builder source : queue.getSourcesBuilderList()) {
                source.setSince(id);
                lost.topic(source.getTopic())
                        .ifPresent(topic -> setStarts(source, topic, positions.getOrDefault(queue.getId(), Map.of())));
            }
            List<MetadataRecord> records = new ArrayList<>();
            if (queue.hasPush()) {
                // this may be a rehearsal, while the other cluster still serves the endpoint
                records.add(new MetadataRecord.NodeConfig(
                        NamedConfigs.GROUP.key(name), Map.of(QueueConfigs.PAUSED.name(), Optional.of("true"))));
                notes.accept("Queue " + name + " has a webhook, and is paused until 'jofka queue resume'.");
            }
            ByteString definition = queue.setId(id).setRevision(id).build().toByteString();
            records.add(new MetadataRecord.TableChange(QueueCatalog.TABLE, id, Map.of(name, Optional.of(definition))));
            queues.add(records);
        });
        return queues;
    }

    private void setStarts(Source.Builder source, TopicImage topic, Map<TopicPartition, Long> saved) {
        boolean sameTopic = topic.id().equals(new UUID(source.getTopicHigh(), source.getTopicLow()));
        List<Start> first = sameTopic ? List.copyOf(source.getStartsList()) : List.of();
        source.clearStarts()
                .setTopicHigh(topic.id().getMostSignificantBits())
                .setTopicLow(topic.id().getLeastSignificantBits());
        for (int number = 0; number < topic.partitions().size(); number++) {
            TopicPartition partition = new TopicPartition(topic.id(), number);
            long offset = saved.getOrDefault(
                    partition, number < first.size() ? first.get(number).getOffset() : 0);
            source.addStartsBuilder()
                    .setOffset(clamp.applyAsLong(partition, offset))
                    .setEpoch(-1);
        }
    }
}
