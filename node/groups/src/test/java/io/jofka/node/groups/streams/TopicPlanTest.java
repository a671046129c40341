package io.jofka.node.groups.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.node.groups.streams.TopicPlan.Reason;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.Topics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class TopicPlanTest {
    /** Topics by name, with their numbers of partitions. */
    private record Existing(Map<String, Integer> counts) implements Topics {
        @Override
        public Optional<Topic> named(String name) {
            return Optional.ofNullable(counts.get(name))
                    .map(count -> new Topic(new UUID(name.hashCode(), 0), name, count, false));
        }

        @Override
        public Optional<Topic> withId(UUID id) {
            return Optional.empty();
        }

        @Override
        public Collection<Topic> all() {
            return List.of();
        }
    }

    private static InternalTopic topic(String name, int partitions) {
        return new InternalTopic(name, partitions, 0, Map.of());
    }

    /** Two inputs, one of them regrouped by another key, are joined. */
    private static Topology join(int partitions) {
        return new Topology(
                0,
                List.of(
                        new Subtopology(
                                "0", List.of("orders"), List.of("by-customer"), List.of(), List.of(), List.of()),
                        new Subtopology(
                                "1",
                                List.of("customers"),
                                List.of(),
                                List.of(topic("by-customer", partitions)),
                                List.of(topic("joined", 0)),
                                List.of(List.of("customers", "by-customer")))));
    }

    private static TopicPlan plan(Topology topology, Map<String, Integer> counts) {
        return TopicPlan.of(topology, new Existing(counts));
    }

    @Test
    void topicsThatAreJoinedGetEqualNumbersOfPartitions() {
        TopicPlan plan = plan(join(0), Map.of("orders", 6, "customers", 4));
        assertThat(plan.problem().orElseThrow().reason(), is(Reason.MISSING_INTERNAL_TOPICS));
        assertThat(plan.missing(), is(List.of(topic("by-customer", 4), topic("joined", 4))));
        assertThat(plan.tasks(), is(List.of(6, 4)));
        TopicPlan ready = plan(join(0), Map.of("orders", 6, "customers", 4, "by-customer", 4, "joined", 4));
        assertThat(ready.isReady(), is(true));
    }

    @Test
    void aMissingSourceTopicIsNamed() {
        TopicPlan plan = plan(join(0), Map.of("orders", 6));
        assertThat(plan.problem().orElseThrow().reason(), is(Reason.MISSING_SOURCE_TOPICS));
        assertThat(plan.problem().orElseThrow().detail(), containsString("customers"));
    }

    @Test
    void topicsThatDoNotFitTogetherAreRefused() {
        assertThat(reason(plan(join(3), Map.of("orders", 6, "customers", 4))), is("INCORRECTLY_PARTITIONED_TOPICS"));
        assertThat(
                reason(plan(join(0), Map.of("orders", 6, "customers", 4, "by-customer", 6, "joined", 4))),
                is("INCORRECTLY_PARTITIONED_TOPICS"));
    }

    private static String reason(TopicPlan plan) {
        return plan.problem().orElseThrow().reason().name();
    }

    /** The second subtopology feeds itself. */
    @Test
    void aLoopTakesItsNumberFromOutside() {
        Topology topology = new Topology(
                0,
                List.of(
                        new Subtopology("0", List.of("in"), List.of("again"), List.of(), List.of(), List.of()),
                        new Subtopology(
                                "1", List.of(), List.of("again"), List.of(topic("again", 0)), List.of(), List.of())));
        assertThat(plan(topology, Map.of("in", 5)).tasks(), is(List.of(5, 5)));
        Topology alone = new Topology(
                0,
                List.of(new Subtopology(
                        "0", List.of(), List.of("again"), List.of(topic("again", 0)), List.of(), List.of())));
        assertThat(reason(plan(alone, Map.of())), is("INCORRECTLY_PARTITIONED_TOPICS"));
    }
}
