package io.jofka.node.metadata.decide;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps topics and the rows of {@link LinkTables} consistent. A link first changes a row, and then the topic as any client would. Pure. */
final class LinkDecisions {
    private LinkDecisions() {}

    /** The records that turn topics into copies, or promote them, together with this change of their rows. */
    static Outcome<List<MetadataRecord>> switchEpochs(
            MetadataImage image, Map<String, Optional<ByteString>> rows, int maxChanges) {
        List<MetadataRecord> records = new ArrayList<>();
        for (var change : new TreeMap<>(rows).entrySet()) {
            Optional<TopicImage> found = change.getKey().startsWith(LinkTables.TOPIC)
                    ? image.topic(change.getKey().substring(LinkTables.TOPIC.length()))
                    : Optional.empty();
            if (found.isEmpty()) {
                continue;
            }
            TopicImage topic = found.get();
            Optional<LinkedTopicRow> row = change.getValue()
                    .map(LinkTables::decode)
                    .filter(one -> one.getTopicId().equals(topic.id().toString()));
            if (row.isPresent()) {
                boolean isCopy = row.get().getState() != LinkedTopicRow.State.PROMOTED;
                topic.partitions().stream()
                        .filter(partition -> CopyEpochs.isCopy(partition.leaderEpoch()) != isCopy)
                        .forEach(partition ->
                                records.add(new MetadataRecord.Partition(topic.id(), switched(partition))));
            } else if (CopyEpochs.isCopy(topic)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION, "Topic '" + topic.name() + "' is still a copy. Promote or delete it");
            }
        }
        return records.size() > maxChanges
                ? Outcome.rejected(
                        Fault.POLICY_VIOLATION, "At most " + maxChanges + " partitions can be promoted together")
                : new Outcome.Ok<>(records);
    }

    /** The partition in its next epoch, in which a copy is writable and a writable partition is a copy. */
    static PartitionImage switched(PartitionImage old) {
        int epoch = old.leaderEpoch();
        return inEpoch(old, CopyEpochs.isCopy(epoch) ? CopyEpochs.asWritable(epoch) : CopyEpochs.asCopy(epoch));
    }

    /** For elections in recovery mode. The lost metadata may have had a link, and a leader's epoch must exceed those in its log. */
    static <A> Decision<A> aboveLinkEpochs(MetadataImage image, EffectiveConfigs configs, Decision<A> elections) {
        boolean applies = image.metadataLevel() >= MetadataRecord.Feature.LINKS_LEVEL && configs.isRecovering(image);
        List<MetadataRecord> records = new ArrayList<>();
        for (MetadataRecord record : elections.records()) {
            if (applies && record instanceof MetadataRecord.PartitionChange change) {
                image.partition(new TopicPartition(change.topicId(), change.partition()))
                        .filter(old -> old.isr().isEmpty() && old.leaderEpoch() < CopyEpochs.LINKED)
                        .map(old -> inEpoch(old, CopyEpochs.LINKED + 2 * (old.leaderEpoch() + 1)))
                        .ifPresent(raised -> records.add(new MetadataRecord.Partition(change.topicId(), raised)));
            }
            records.add(record);
        }
        return new Decision<>(records, elections.response());
    }

    private static PartitionImage inEpoch(PartitionImage old, int epoch) {
        return new PartitionImage(
                old.partition(),
                old.replicas(),
                old.isr(),
                old.eligible(),
                old.leader(),
                epoch,
                old.partitionEpoch() + 1,
                old.adding(),
                old.removing());
    }

    /** Why a topic cannot get this many partitions. */
    static Optional<String> growthProblem(MetadataImage image, TopicImage topic, int partitions) {
        return LinkTables.copy(image, topic)
                .filter(row -> partitions > row.getPartitions())
                .map(row -> LinkTables.readOnly(topic.name(), row) + ", or add the partitions at the source");
    }

    /** Why a topic cannot get these settings. */
    static Optional<String> configProblem(MetadataImage image, TopicImage topic, Map<String, String> after) {
        return LinkTables.copy(image, topic)
                .flatMap(row -> LinkTables.COPIED_KEYS.stream()
                        .filter(key -> !Objects.equals(
                                        after.get(key), topic.configs().get(key))
                                && !Objects.equals(
                                        after.get(key), row.getConfigsMap().get(key)))
                        .sorted()
                        .findFirst()
                        .map(key -> LinkTables.readOnly(topic.name(), row) + ", or change " + key + " at the source"));
    }
}
