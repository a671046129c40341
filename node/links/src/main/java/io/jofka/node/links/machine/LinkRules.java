package io.jofka.node.links.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps topics and the rows of {@link LinkedTopics} consistent. A link first changes a row, and then the topic as any client would. Pure. */
public final class LinkRules implements FeatureRules {
    @Override
    public String table() {
        return FeatureTable.LINKS;
    }

    /** The records that turn topics into copies, or promote them, together with this change of their rows. */
    @Override
    public Outcome<List<MetadataRecord>> changeTable(MetadataImage image, MetadataLimits limits, ChangeTable command) {
        List<MetadataRecord> records = new ArrayList<>();
        for (var change : new TreeMap<>(command.rows()).entrySet()) {
            Optional<TopicImage> found = change.getKey().startsWith(LinkedTopics.TOPIC)
                    ? image.topic(change.getKey().substring(LinkedTopics.TOPIC.length()))
                    : Optional.empty();
            if (found.isEmpty()) {
                continue;
            }
            TopicImage topic = found.get();
            Optional<LinkedTopicRow> row = change.getValue()
                    .map(LinkedTopics::decode)
                    .filter(one -> one.getTopicId().equals(topic.id().toString()));
            if (row.isPresent()) {
                boolean isCopy = row.get().getState() != LinkedTopicRow.State.PROMOTED;
                topic.partitions().stream()
                        .filter(partition -> CopyEpochs.isCopy(partition.leaderEpoch()) != isCopy)
                        .forEach(partition ->
                                records.add(new MetadataRecord.Partition(topic.id(), CopyEpochs.switched(partition))));
            } else if (CopyEpochs.isCopy(topic)) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION, "Topic '" + topic.name() + "' is still a copy. Promote or delete it");
            }
        }
        return records.size() > limits.maxChanges()
                ? Outcome.rejected(
                        Fault.POLICY_VIOLATION,
                        "At most " + limits.maxChanges() + " partitions can be promoted together")
                : new Outcome.Ok<>(records);
    }

    @Override
    public Optional<String> growthVeto(MetadataImage image, TopicImage topic, int partitions) {
        return LinkedTopics.copy(image, topic)
                .filter(row -> partitions > row.getPartitions())
                .map(row -> LinkedTopics.readOnly(topic.name(), row) + ", or add the partitions at the source");
    }

    @Override
    public Optional<String> configVeto(MetadataImage image, TopicImage topic, Map<String, String> after) {
        return LinkedTopics.copy(image, topic)
                .flatMap(row -> LinkedTopics.COPIED_KEYS.stream()
                        .filter(key -> !Objects.equals(
                                        after.get(key), topic.configs().get(key))
                                && !Objects.equals(
                                        after.get(key), row.getConfigsMap().get(key)))
                        .sorted()
                        .findFirst()
                        .map(key ->
                                LinkedTopics.readOnly(topic.name(), row) + ", or change " + key + " at the source"));
    }
}
