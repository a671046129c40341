package io.jofka.node.links.sync;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What happens to the topics of the source that a link selects and does not copy yet.
 *
 * @param created those that do not exist here
 * @param adopted those that exist here and become copies
 * @param skipped the reason by name
 */
record NewTopics(List<SourceTopic> created, Map<SourceTopic, TopicImage> adopted, SortedMap<String, String> skipped) {
    static NewTopics plan(LinkContext context, LinkRow link, SourceView source) {
        return plan(context, link, source, List.of());
    }

    /** @param replaced links that count as deleted */
    static NewTopics plan(LinkContext context, LinkRow link, SourceView source, List<String> replaced) {
        ClusterImage image = context.image();
        boolean isInUse = !replaced.contains(link.getName()) && LinkRows.hasPromoted(image, link.getName());
        NewTopics plan = new NewTopics(new ArrayList<>(), new LinkedHashMap<>(), new TreeMap<>());
        for (SourceTopic topic : source.topics().values()) {
            Optional<TopicImage> local = image.topic(topic.name());
            Optional<LinkedTopicRow> row =
                    LinkTables.row(image, topic.name()).filter(known -> !replaced.contains(known.getLink()));
            // on the way back, the source has copies of the topics that were created here
            boolean isNew = SourceView.selects(link, topic.name())
                    && !(isInUse && source.copies().contains(topic.name()))
                    && row.filter(known -> isSettled(known, image)).isEmpty();
            if (row.isPresent() && !row.get().getLink().equals(link.getName())) {
                plan.skipped.put(
                        topic.name(),
                        "It belongs to link " + row.get().getLink()
                                + ". Delete that link once all its topics are promoted.");
            } else if (isNew && isInUse && local.isPresent()) {
                // clients may have created it here after the promotion, and then it must not be deleted
                plan.skipped.put(
                        topic.name(),
                        "Only the source has its records, from the first offset. The topic here is another one.");
            } else if (isNew && link.getIsFinished()) {
                plan.skipped.put(
                        topic.name(),
                        "The source has got it since the link has finished. Resume the link to have it copied.");
            } else if (isNew && local.isEmpty()) {
                plan.created.add(topic);
            } else if (isNew) {
                obstacle(context, link, topic, local.orElseThrow())
                        .ifPresentOrElse(
                                reason -> plan.skipped.put(topic.name(), reason),
                                () -> plan.adopted.put(topic, local.orElseThrow()));
            }
        }
        return plan;
    }

    /** A copy that was deleted here is copied again. A promoted topic never is. */
    static boolean isSettled(LinkedTopicRow row, ClusterImage image) {
        return (row.getState() == LinkedTopicRow.State.PROMOTED && !row.getIsRehearsal())
                || image.topic(UUID.fromString(row.getTopicId())).isPresent();
    }

    private static Optional<String> obstacle(LinkContext context, LinkRow link, SourceTopic topic, TopicImage local) {
        if (local.partitions().size() > topic.partitionCount()) {
            return Optional.of("It exists here with more partitions. Delete it here to have it copied.");
        } else if (link.getAdopt()) {
            return Optional.empty();
        }
        Collection<PartitionOffsets> offsets = context.offsets(List.of(local)).values();
        if (offsets.stream().anyMatch(one -> one.logEndOffset() > 0)) {
            return Optional.of("It exists here with records. Delete it here, or create the link with adopt"
                    + " if the source continues these records.");
        }
        return Optional.of("It exists here, and not all its partitions have a leader.")
                .filter(_ -> offsets.size() < local.partitions().size());
    }

    /** Those that are skipped or planned, sorted by name. */
    List<SourceTopic> uncopied(SourceView source) {
        Set<SourceTopic> planned = Set.copyOf(planned());
        return source.topics().values().stream()
                .filter(topic -> skipped.containsKey(topic.name()) || planned.contains(topic))
                .toList();
    }

    /** Those that will be copied. */
    List<SourceTopic> planned() {
        return Stream.concat(created.stream(), adopted.keySet().stream()).toList();
    }
}
