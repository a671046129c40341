package io.jofka.node.groups.kafka;

import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;

/** Reads the topology of a StreamsGroupHeartbeat. Throws {@link ApiException} with Kafka's code if it is invalid. */
final class StreamsTopologyReader {
    private StreamsTopologyReader() {}

    static Topology read(StreamsGroupHeartbeatRequestData.Topology topology) {
        topics(topology).forEach(StreamsTopologyReader::check);
        List<Topology.Subtopology> all = new ArrayList<>();
        for (Subtopology one : topology.subtopologies()) {
            if (!one.sourceTopicRegex().isEmpty()) {
                throw new InvalidRequestException("Regular expressions for source topics are not supported");
            }
            one.stateChangelogTopics().stream()
                    .filter(changelog -> changelog.partitions() != 0)
                    .forEach(changelog -> {
                        throw new StreamsInvalidTopologyException("Changelog topic " + changelog.name()
                                + " must not set a number of partitions: it follows from the source topics");
                    });
            all.add(new Topology.Subtopology(
                    one.subtopologyId(),
                    one.sourceTopics(),
                    one.repartitionSinkTopics(),
                    internal(one.repartitionSourceTopics()),
                    internal(one.stateChangelogTopics()),
                    one.copartitionGroups().stream()
                            .map(group -> copartitioned(one, group))
                            .toList()));
        }
        if (all.stream().map(Topology.Subtopology::id).distinct().count() < all.size()) {
            throw new StreamsInvalidTopologyException("Two subtopologies have the same id");
        }
        return new Topology(topology.epoch(), all);
    }

    /** All topics that the topology names. */
    static Stream<String> topics(StreamsGroupHeartbeatRequestData.Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(one -> Stream.of(
                                one.sourceTopics().stream(),
                                one.repartitionSinkTopics().stream(),
                                one.repartitionSourceTopics().stream().map(TopicInfo::name),
                                one.stateChangelogTopics().stream().map(TopicInfo::name))
                        .flatMap(names -> names))
                .distinct();
    }

    private static void check(String topic) {
        if (!Topic.isValid(topic)) {
            throw new StreamsInvalidTopologyException("'" + topic + "' is not a valid topic name");
        }
        if (Topic.isInternal(topic)) {
            throw new StreamsInvalidTopologyException("Topic " + topic + " belongs to the cluster");
        }
    }

    private static List<InternalTopic> internal(List<TopicInfo> topics) {
        return topics.stream()
                .map(topic -> {
                    Map<String, String> configs = new HashMap<>();
                    topic.topicConfigs().forEach(config -> configs.put(config.key(), config.value()));
                    return new InternalTopic(
                            topic.name(),
                            Math.max(0, topic.partitions()),
                            Math.max(0, topic.replicationFactor()),
                            configs);
                })
                .toList();
    }

    private static List<String> copartitioned(Subtopology one, CopartitionGroup group) {
        List<String> names = new ArrayList<>();
        group.sourceTopics().forEach(index -> names.add(at(one.sourceTopics(), index)));
        List<String> repartitions =
                one.repartitionSourceTopics().stream().map(TopicInfo::name).toList();
        group.repartitionSourceTopics().forEach(index -> names.add(at(repartitions, index)));
        return names;
    }

    private static String at(List<String> names, short index) {
        if (index < 0 || index >= names.size()) {
            throw new StreamsInvalidTopologyException("A copartition group has the unknown topic " + index);
        }
        return names.get(index);
    }
}
