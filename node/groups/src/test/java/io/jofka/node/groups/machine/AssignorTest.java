package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.machine.Assignor.Candidate;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class AssignorTest {
    private static Topic topic(String name, int partitions) {
        return new Topic(FakeTopics.id(name), name, partitions, false);
    }

    private static Candidate candidate(String id, PartitionSet had, Topic... topics) {
        Map<UUID, Topic> subscribed = new TreeMap<>();
        for (Topic topic : topics) {
            subscribed.put(topic.id(), topic);
        }
        return new Candidate(id, id, subscribed, had);
    }

    private static int moved(Map<String, PartitionSet> before, Map<String, PartitionSet> after) {
        return after.entrySet().stream()
                .mapToInt(entry -> entry.getValue()
                        .minus(before.getOrDefault(entry.getKey(), PartitionSet.NONE))
                        .size())
                .sum();
    }

    @Test
    void uniformMovesNoMoreThanAnewMemberNeeds() {
        Topic topic = topic("t", 12);
        List<Candidate> three = new ArrayList<>();
        for (String id : List.of("a", "b", "c")) {
            three.add(candidate(id, PartitionSet.NONE, topic));
        }
        Map<String, PartitionSet> before = new UniformAssignor().assign(three);
        List<Candidate> four = new ArrayList<>(List.of(candidate("d", PartitionSet.NONE, topic)));
        before.forEach((id, had) -> four.add(candidate(id, had, topic)));
        Map<String, PartitionSet> after = new UniformAssignor().assign(four);
        assertThat(after.values().stream().map(PartitionSet::size).toList(), is(List.of(3, 3, 3, 3)));
        assertThat(moved(before, after), is(3));
        assertThat(
                "nothing moves without a reason",
                moved(after, new UniformAssignor().assign(again(four, after))),
                is(0));
    }

    private static List<Candidate> again(List<Candidate> candidates, Map<String, PartitionSet> had) {
        return candidates.stream()
                .map(one -> new Candidate(
                        one.member(), one.sortKey(), one.topics(), had.getOrDefault(one.member(), PartitionSet.NONE)))
                .toList();
    }

    @Test
    void rangeGivesEqualPartitionsOfEqualTopicsToOneMember() {
        Topic orders = topic("orders", 5);
        Topic payments = topic("payments", 5);
        Map<String, PartitionSet> assigned = new RangeAssignor()
                .assign(List.of(
                        candidate("b", PartitionSet.NONE, orders, payments),
                        candidate("a", PartitionSet.NONE, orders, payments)));
        assertThat(
                assigned.getOrDefault("a", PartitionSet.NONE).byTopic(),
                is(Map.of(orders.id(), List.of(0, 1, 2), payments.id(), List.of(0, 1, 2))));
    }

    @Test
    void everyAssignorIsCompleteDisjointAndIndifferentToOrder() {
        Random random = new Random(7);
        for (int round = 0; round < 500; round++) {
            List<Topic> topics = List.of(
                    topic("a", random.nextInt(9)), topic("b", random.nextInt(9)), topic("c", random.nextInt(30)));
            List<Candidate> candidates = new ArrayList<>();
            for (int i = random.nextInt(8); i >= 0; i--) {
                candidates.add(candidate(
                        "m" + i,
                        PartitionSet.of(new TopicPartition(topics.get(2).id(), random.nextInt(30))),
                        topics.stream().filter(_ -> random.nextBoolean()).toArray(Topic[]::new)));
            }
            check(new RangeAssignor(), candidates, random);
            Map<String, PartitionSet> uniform = check(new UniformAssignor(), candidates, random);
            for (Candidate rich : candidates) {
                for (Candidate poor : candidates) {
                    PartitionSet gives = uniform.getOrDefault(rich.member(), PartitionSet.NONE)
                            .filter(partition -> poor.topics().containsKey(partition.topicId()));
                    int difference = uniform.getOrDefault(rich.member(), PartitionSet.NONE)
                                    .size()
                            - uniform.getOrDefault(poor.member(), PartitionSet.NONE)
                                    .size();
                    assertThat(difference, is(lessThanOrEqualTo(gives.isEmpty() ? Integer.MAX_VALUE : 1)));
                }
            }
        }
    }

    private static Map<String, PartitionSet> check(Assignor assignor, List<Candidate> candidates, Random random) {
        Map<String, PartitionSet> assigned = assignor.assign(candidates);
        List<TopicPartition> given = new ArrayList<>();
        List<TopicPartition> wanted = new ArrayList<>();
        Map<UUID, Topic> subscribed = new TreeMap<>();
        for (Candidate candidate : candidates) {
            subscribed.putAll(candidate.topics());
            PartitionSet part = assigned.getOrDefault(candidate.member(), PartitionSet.NONE);
            given.addAll(part.toList());
            assertThat(part.filter(p -> !candidate.topics().containsKey(p.topicId())), is(PartitionSet.NONE));
        }
        subscribed.values().forEach(topic -> {
            for (int i = 0; i < topic.partitions(); i++) {
                wanted.add(new TopicPartition(topic.id(), i));
            }
        });
        assertThat("nothing twice", given.size(), is(wanted.size()));
        assertThat(PartitionSet.of(given), is(PartitionSet.of(wanted)));
        List<Candidate> shuffled = new ArrayList<>(candidates);
        Collections.shuffle(shuffled, random);
        Map<String, PartitionSet> again = assignor.assign(shuffled);
        candidates.forEach(one -> assertThat(
                again.getOrDefault(one.member(), PartitionSet.NONE),
                is(assigned.getOrDefault(one.member(), PartitionSet.NONE))));
        return assigned;
    }
}
