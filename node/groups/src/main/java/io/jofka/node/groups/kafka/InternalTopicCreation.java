package io.jofka.node.groups.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.groups.message.GroupResponse.Notice;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Creates the repartition and changelog topics of a Kafka Streams application, in the name of its member. */
record InternalTopicCreation(TopicAdmin topics) {
    private static final int TIMEOUT_MS = 10_000;
    private static final int DEFAULT = -1;

    /**
     * Returns the notices for the member: what could not be created, and why, is added to the one about missing topics.
     * That one stays in any case, since the member waits for its tasks while it gets it.
     */
    CompletableFuture<List<Notice>> create(List<InternalTopic> missing, List<Notice> notices, RequestContext call) {
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(notices);
        }
        List<String> denied = missing.stream()
                .map(InternalTopic::name)
                .filter(name -> !call.client().access().permits(ApiKeys.CREATE_TOPICS, ResourceType.TOPIC, name))
                .toList();
        if (!denied.isEmpty()) {
            String why = "The member may not create " + String.join(", ", denied);
            return CompletableFuture.completedFuture(with(notices, why));
        }
        List<TopicSpec> specs = missing.stream()
                .map(topic -> new TopicSpec(
                        topic.name(),
                        topic.partitions(),
                        topic.replicas() > 0 ? topic.replicas() : DEFAULT,
                        Map.of(),
                        topic.configs()))
                .toList();
        return topics.createTopics(specs, false, TIMEOUT_MS).thenApply(made -> {
            List<String> failed = IntStream.range(0, specs.size())
                    .mapToObj(i -> failure(specs.get(i).name(), made.outcomes().get(i), call))
                    .filter(text -> !text.isEmpty())
                    .toList();
            return failed.isEmpty() ? notices : with(notices, "Creation failed: " + String.join("; ", failed));
        });
    }

    private static List<Notice> with(List<Notice> notices, String why) {
        return notices.stream()
                .map(notice -> notice.code() == Notice.MISSING_INTERNAL_TOPICS
                        ? new Notice(notice.code(), notice.detail() + ". " + why)
                        : notice)
                .toList();
    }

    /** Empty if the topic exists now; another member may have been faster. */
    private static String failure(String name, Outcome<CreatedTopic> outcome, RequestContext call) {
        return switch (outcome) {
            case Outcome.Ok<CreatedTopic>(CreatedTopic created) -> {
                call.changedPartitions(created.partitions());
                yield "";
            }
            case Outcome.Rejected<CreatedTopic> rejected ->
                rejected.fault() == Fault.TOPIC_ALREADY_EXISTS ? "" : name + ": " + rejected.detail();
        };
    }
}
