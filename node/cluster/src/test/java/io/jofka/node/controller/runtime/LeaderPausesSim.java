package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.Seeds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.PlannedLeaderChanges.Leadership;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Elections, drains, resumes, moves and stops overlap on a controller, while leaders confirm their pauses in any order, or too late. */
class LeaderPausesSim {
    private static final int SELF = 1;
    private static final int NODES = 4;
    private static final int PARTITIONS = 5;
    private static final int TIMEOUT_MS = 5_000;
    private static final UUID TOPIC = new UUID(1, 1);

    @Test
    void aRunningLeaderIsReplacedOnlyWhileItIsPaused() {
        Seeds.of(500)
                .forEach(seed -> assertThat("replaced without a pause", new History(seed, false).run(), is(empty())));
    }

    @Test
    void aControllerThatDoesNotWaitIsFound() {
        assertThat(new History(1, true).run().size(), greaterThan(0));
    }

    /** In effect from its confirmation until the reply to its command. */
    private record Pause(Set<Leadership> leaders, CompletableFuture<Boolean> confirmed, CompletableFuture<?> reply) {
        boolean covers(Leadership leader) {
            return confirmed.getNow(false) && !reply.isDone() && leaders.contains(leader);
        }
    }

    private static final class History implements Clock {
        private final Random random;
        private final AtomicLong nanos = new AtomicLong();
        private final ScriptedLog log = new ScriptedLog();
        private final LocalMetadataImages images = new LocalMetadataImages();
        private final List<Pause> pauses = new ArrayList<>();
        private final List<CompletableFuture<?>> replies = new ArrayList<>();
        /** The replies to elections, drains and moves, whose leaders may report followers that are behind. */
        private final List<CompletableFuture<?>> optional = new ArrayList<>();

        private final List<Leadership> unpaused = new ArrayList<>();
        private final ControllerLoop loop;

        History(long seed, boolean ignoresConfirmations) {
            random = new Random(seed);
            // a drain or stop of a node with more than three changes is committed in parts
            MetadataLimits limits = new MetadataLimits(100, 100, 4, 100, 1 << 20, seed % 2 == 0 ? 3 : 100);
            loop = new ControllerLoop(
                    SELF,
                    1_000,
                    log,
                    new MetadataMachine(limits, new EffectiveConfigs(SELF, Map.of()), List.of()),
                    new MetadataOutputs(
                            images, new SimulatedSnapshots(log, 1 << 30), new MetadataEvents((_, _, _) -> {})),
                    this,
                    (what, cause) -> {
                        throw new AssertionError(what, cause);
                    });
            loop.setLeaderPauses((leaders, _, reply) -> {
                pauses.add(new Pause(leaders, new CompletableFuture<>(), reply));
                return ignoresConfirmations
                        ? CompletableFuture.completedFuture(true)
                        : pauses.getLast().confirmed();
            });
        }

        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public long wallMs() {
            return TimeUnit.NANOSECONDS.toMillis(nanos.get());
        }

        List<Leadership> run() {
            start();
            for (int step = 0; step < 300; step++) {
                switch (random.nextInt(20)) {
                    case 0, 1, 2, 3, 4, 5 -> submit(command());
                    case 6, 7, 8, 9, 10, 11 -> confirmOne();
                    case 12 -> expireSome();
                    default -> commit();
                }
                turn();
            }
            settle();
            assertThat(
                    "without a reply",
                    replies.stream().filter(reply -> !reply.isDone()).count(),
                    is(0L));
            assertThat(loop.waitingCalls(), is(0));
            return unpaused;
        }

        private void submit(MetadataCommand<?> command) {
            replies.add(loop.call(command, false, TIMEOUT_MS));
            if (!(command instanceof FenceNode || command instanceof MetadataCommand.AlterIsr)) {
                optional.add(replies.getLast());
            }
        }

        private void start() {
            log.start(loop);
            log.listener().leader(SELF, 1);
            settle();
            for (int id = 1; id <= NODES; id++) {
                NodeImage node = new NodeImage(
                        id, incarnation(id), true, true, true, "", NodeImage.withLevel(Map.of()), List.of());
                replies.add(loop.call(new MetadataCommand.RegisterNode(node, Optional.empty()), false, TIMEOUT_MS));
                replies.add(loop.call(new FenceNode(id, incarnation(id), false), false, TIMEOUT_MS));
            }
            Map<Integer, List<Integer>> assignment = new HashMap<>();
            IntStream.range(0, PARTITIONS).forEach(partition -> assignment.put(partition, someNodes(3)));
            var topic = new MetadataCommand.NewTopic("t", TOPIC, -1, -1, assignment, Map.of());
            replies.add(loop.call(new MetadataCommand.CreateTopics(List.of(topic)), false, TIMEOUT_MS));
            settle();
        }

        private static UUID incarnation(int node) {
            return new UUID(7, node);
        }

        private List<Integer> someNodes(int count) {
            List<Integer> all = IntStream.rangeClosed(1, NODES).boxed().collect(Collectors.toList());
            Collections.shuffle(all, random);
            return List.copyOf(all.subList(0, count));
        }

        private MetadataCommand<?> command() {
            int node = 1 + random.nextInt(NODES);
            TopicPartition id = new TopicPartition(TOPIC, random.nextInt(PARTITIONS));
            return switch (random.nextInt(10)) {
                case 0, 1 -> new ElectLeaders(ElectLeaders.Election.PREFERRED, List.of(id));
                case 2 -> new MetadataCommand.DrainNode(node, true);
                case 3, 4 -> new MetadataCommand.DrainNode(node, false);
                case 5 -> new FenceNode(node, incarnation(node), random.nextInt(3) == 0);
                case 6, 7 -> {
                    Optional<List<Integer>> target = Optional.of(someNodes(2)).filter(_ -> random.nextInt(4) > 0);
                    yield new MoveReplicas(List.of(new MetadataCommand.Move(id, target)));
                }
                default -> catchUp(images.current().partition(id).orElseThrow());
            };
        }

        private MetadataCommand<?> catchUp(PartitionImage partition) {
            List<Integer> isr = partition.replicas().stream()
                    .filter(node -> !images.current().node(node).orElseThrow().fenced())
                    .toList();
            var change = new MetadataCommand.IsrChange(
                    TOPIC,
                    partition.partition(),
                    partition.leaderEpoch(),
                    partition.partitionEpoch(),
                    isr,
                    isr.stream().collect(Collectors.toMap(node -> node, History::incarnation)));
            return new MetadataCommand.AlterIsr(partition.leader(), incarnation(partition.leader()), List.of(change));
        }

        @SuppressWarnings("ReferenceEquality") // a reply stands for its call
        private void confirmOne() {
            List<Pause> open =
                    pauses.stream().filter(pause -> !pause.confirmed().isDone()).toList();
            if (!open.isEmpty()) {
                Pause pause = open.get(random.nextInt(open.size()));
                pause.confirmed()
                        .complete(
                                optional.stream().noneMatch(reply -> reply == pause.reply()) || random.nextInt(5) > 0);
            }
        }

        /** A command whose append times out has an unknown outcome, and its leaders stay paused. That is left out here. */
        private void expireSome() {
            while (log.hasAppend()) {
                commit();
                turn();
            }
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(random.nextInt(TIMEOUT_MS)));
        }

        private void settle() {
            turn();
            while (log.hasAppend()
                    || pauses.stream().anyMatch(pause -> !pause.confirmed().isDone())) {
                confirmOne();
                commit();
                turn();
            }
        }

        /** Replays the records one by one, since a batch can hold several changes of a partition. */
        private void commit() {
            if (!log.hasAppend()) {
                return;
            }
            int first = log.history.size();
            MetadataImage image = images.image();
            log.commit(1);
            for (Committed record : log.history.subList(first, log.history.size())) {
                MetadataImage next = PendingCall.replayed(image, List.of(RecordCodec.record(record.bytes())), 1);
                check(image, next);
                image = next;
            }
        }

        private void check(ClusterImage before, ClusterImage after) {
            for (PartitionImage old :
                    before.topic(TOPIC).map(TopicImage::partitions).orElse(List.of())) {
                Leadership leader =
                        new Leadership(new TopicPartition(TOPIC, old.partition()), old.leader(), old.leaderEpoch());
                int next = after.partition(leader.partition()).orElseThrow().leader();
                if (old.leader() >= 0
                        && next >= 0
                        && next != old.leader()
                        && pauses.stream().noneMatch(pause -> pause.covers(leader))) {
                    unpaused.add(leader);
                }
            }
        }

        private void turn() {
            try {
                loop.runOnce(0);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
