package io.jofka.node.metadata.decide;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecoveryMargins;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Makes every log on a node's disk a candidate for the elections after a recovery: the lost metadata may have created its
 * topic or partition, or moved it there. Pure; a repeated command changes nothing.
 */
final class LogAdoption {
    /** Followed by the id of a topic whose name is lost. */
    private static final String NAME_PREFIX = "recovered-";

    private static final Map<String, Optional<String>> KEEP_ALL = Map.ofEntries(
            Map.entry("cleanup.policy", Optional.of("delete")),
            Map.entry("retention.ms", Optional.of("-1")),
            Map.entry("retention.bytes", Optional.of("-1")));

    private LogAdoption() {}

    static Decision<Outcome<Long>> decide(MetadataImage image, MetadataCommand.AdoptLogs command) {
        int epoch = RecoveryMargins.EPOCHS
                + image.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToInt(partition -> CopyEpochs.asWritable(partition.leaderEpoch()))
                        .max()
                        .orElse(0);
        List<MetadataRecord> records = new ArrayList<>();
        Map<UUID, Integer> neededCounts = new TreeMap<>();
        long adopted = 0;
        for (TopicPartition log : command.logs()) {
            PartitionImage known = image.partition(log).orElse(null);
            if (known == null) {
                neededCounts.merge(log.topicId(), log.partition() + 1, Math::max);
                adopted++;
            } else if (known.isr().isEmpty() && !known.replicas().contains(command.node())) {
                PartitionDraft draft = new PartitionDraft(known);
                draft.replicas = Stream.concat(known.replicas().stream(), Stream.of(command.node()))
                        .toList();
                draft.record(log.topicId()).ifPresent(records::add);
                adopted++;
            }
        }
        neededCounts.forEach((id, needed) -> {
            int count = image.topic(id).map(topic -> topic.partitions().size()).orElse(0);
            if (count == 0) {
                records.add(new MetadataRecord.Topic(unusedName(image, id), id, false, -1, -1));
                records.add(new MetadataRecord.TopicConfig(id, KEEP_ALL));
            }
            int ofTopic = image.topic(id).filter(CopyEpochs::isCopy).isPresent() ? CopyEpochs.asCopy(epoch) : epoch;
            for (int number = count; number < needed; number++) {
                records.add(new MetadataRecord.Partition(
                        id,
                        new PartitionImage(number, List.of(command.node()), List.of(), List.of(), -1, ofTopic, epoch)));
            }
        });
        return new Decision<>(records, new Outcome.Ok<>(adopted));
    }

    private static String unusedName(MetadataImage image, UUID id) {
        return NAME_PREFIX + id + (image.topic(NAME_PREFIX + id).isPresent() ? "-" + image.index() : "");
    }
}
