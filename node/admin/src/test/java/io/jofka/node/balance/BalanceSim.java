package io.jofka.node.balance;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.sim.Seeds;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Brokers join, leave and return while controllers change and operators interfere. Then the cluster must come to rest. */
final class BalanceSim {
    @Test
    void theClusterBecomesEvenAndStaysAsItIs() {
        Seeds.of(100).forEach(seed -> new History(new Random(seed)).run());
    }

    private static final class History {
        private final Random random;
        private final ModelCluster cluster;
        private final int rackCount;
        private final List<Integer> ids = new ArrayList<>();

        History(Random random) {
            this.random = random;
            this.cluster = new ModelCluster(random);
            this.rackCount = Math.max(0, random.nextInt(-1, 5));
        }

        void run() {
            IntStream.range(0, 3).forEach(_ -> join());
            create();
            cluster.race = move -> {
                if (random.nextInt(20) == 0) {
                    interfere(move.partition());
                }
            };
            for (int i = 0; i < 20; i++) {
                disturb();
                cluster.run(random.nextInt(15) == 0 ? 1_000 : random.nextInt(80));
            }
            cluster.race = _ -> {};
            ids.forEach(this::resume);
            cluster.runUntilBalanced();
            cluster.releaseAll();
            checkEven();
            int moves = cluster.moves;
            for (int id : ids) {
                cluster.stop(id);
                cluster.elect();
                cluster.run(60);
                resume(id);
                cluster.run(60);
            }
            assertThat("moves of a rolling restart", cluster.moves - moves, is(0));
            if (ids.size() > 3) {
                loseBroker();
            }
        }

        private void loseBroker() {
            cluster.kit.image.topics().stream()
                    .filter(topic -> topic.partitions().getFirst().replicas().size() == 1)
                    .forEach(this::delete);
            cluster.runUntilBalanced();
            cluster.run(300);
            int lost = ids.remove(/* index */ random.nextInt(ids.size()));
            cluster.stop(lost);
            checkEven();
            assertThat(cluster.replicasOn(lost), is(0));
        }

        private void disturb() {
            int id = ids.get(random.nextInt(ids.size()));
            switch (random.nextInt(12)) {
                case 0, 1 -> join();
                case 2, 3 -> create();
                case 4, 5 -> cluster.stop(id);
                case 6 -> cluster.elect();
                case 7 -> cluster.kit.run(new MetadataCommand.DrainNode(id, true));
                case 8 ->
                    cluster.kit.image.topics().stream().skip(1).findFirst().ifPresent(this::delete);
                case 9 -> resume(id);
                default -> ids.forEach(this::resume);
            }
        }

        private void join() {
            ids.add(ids.size() + 1);
            cluster.start(ids.size(), rackCount == 0 ? "" : "rack " + ids.size() % rackCount);
        }

        private void resume(int id) {
            cluster.kit.run(new MetadataCommand.DrainNode(id, false));
            if (cluster.node(id).fenced()) {
                cluster.start(id, cluster.node(id).rack());
            }
        }

        private void create() {
            cluster.kit.create(cluster.kit.topic(
                    "t" + cluster.kit.image.index(),
                    random.nextInt(1, random.nextBoolean() ? 4 : 30),
                    random.nextInt(1, 4)));
        }

        private void delete(TopicImage topic) {
            cluster.pinned.keySet().removeIf(id -> id.topicId().equals(topic.id()));
            cluster.kit.run(new MetadataCommand.DeleteTopics(List.of(
                    new MetadataCommand.TopicKey(Optional.of(topic.name()), Optional.empty(), Optional.empty()))));
            assertThat(BalanceState.pins(cluster.kit.image, topic.id()).cardinality(), is(0));
        }

        private void interfere(TopicPartition id) {
            List<Integer> nodes = new ArrayList<>(ids);
            Collections.shuffle(nodes, random);
            if (random.nextBoolean()) {
                cluster.pin(id);
            } else {
                cluster.moveByHand(
                        id,
                        nodes.subList(
                                0,
                                cluster.kit
                                        .image
                                        .partition(id)
                                        .orElseThrow()
                                        .target()
                                        .size()));
            }
        }

        /** Racks of one size allow an even topic. Otherwise, it is even within each rack. */
        private void checkEven() {
            cluster.runUntilBalanced();
            Collection<List<Integer>> racks = ids.stream()
                    .collect(Collectors.groupingBy(id -> cluster.node(id).rack()))
                    .values();
            boolean alike = racks.stream().map(List::size).distinct().count() == 1;
            for (TopicImage topic : cluster.kit.image.topics()) {
                List<List<Integer>> lists = topic.partitions().stream()
                        .map(PartitionImage::replicas)
                        .toList();
                lists.forEach(nodes ->
                        assertThat("racks", cluster.racks(nodes), is(Math.min(nodes.size(), cluster.racks(ids)))));
                List<Integer> replicas = lists.stream().flatMap(List::stream).toList();
                List<Integer> leaders = lists.stream().map(List::getFirst).toList();
                (alike ? List.of(ids) : racks)
                        .forEach(nodes -> withinOne("replicas", nodes, id -> Collections.frequency(replicas, id)));
                if (alike) {
                    withinOne("leaders", ids, id -> Collections.frequency(leaders, id));
                }
            }
            racks.forEach(nodes -> withinOne("totals", nodes, cluster::replicasOn));
        }

        private static void withinOne(String what, List<Integer> nodes, Function<Integer, Integer> count) {
            List<Integer> counts = nodes.stream().map(count).toList();
            assertThat(what + " " + counts, Collections.max(counts) - Collections.min(counts), lessThanOrEqualTo(1));
        }
    }
}
