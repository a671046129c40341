package io.jofka.node.broker;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.broker.replica.TestImages;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Questions about a topic that nodes make on first use, of a cluster with one node. */
final class InternalTopicTest {
    private static final String NAME = "__consumer_offsets";
    private static final UUID LIFE = new UUID(1, 1);

    private final Controller controller = new Controller();
    private final TestImages images = new TestImages();
    private final InternalTopic topic = new InternalTopic(NAME, 3, Map.of(), images, controller, new SystemClock(), 1);

    @BeforeEach
    void begin() {
        NodeImage node = new NodeImage(1, LIFE, true, true, true, "", NodeImage.withLevel(Map.of()), List.of());
        controller.decide(RegisterNode.of(controller.image, node), false);
        controller.decide(new FenceNode(1, LIFE, false), false);
    }

    @Test
    void nobodyHasUsedItAlsoWhereItCouldNotBeMadeByDefault() throws Exception {
        assertThat(topic.isConfirmedAbsent(60_000), is(true));
        assertThat("nothing is made", controller.image.topics().size(), is(0));
    }

    @Test
    void theControllerKnowsOfAFirstUseThatThisNodeHasNotHeardOf() throws Exception {
        NewTopic made = new NewTopic(NAME, new UUID(2, 2), 3, 1, Map.of(), Map.of());
        controller.decide(new MetadataCommand.CreateTopics(List.of(made)), false);
        assertThat(topic.isConfirmedAbsent(60_000), is(false));
        assertThat("nothing is removed", controller.image.topics().size(), is(1));
    }

    @Test
    void aTopicOfAnotherCallerIsNotReturnedBeforeTheBrokerHasIt() throws Exception {
        FutureTask<Optional<TopicImage>> whilePublishing = new FutureTask<>(() -> topic.getOrCreate(1));
        images.onChange((_, after) -> after.topic(NAME).ifPresent(_ -> whilePublishing.run()));

        images.put(NAME, new UUID(2, 2), new PartitionImage(0, List.of(1), List.of(1), List.of(), 1, 0, 0), Map.of());

        assertThat(whilePublishing.resultNow().isPresent(), is(false));
        assertThat(topic.getOrCreate(1).isPresent(), is(true));
    }

    /** Decides at once; by default topics get more replicas than there are nodes. */
    private static final class Controller implements TopicAdmin {
        private final MetadataMachine machine = new MetadataMachine(
                MetadataLimits.defaults(),
                new EffectiveConfigs(1, Map.of("default.replication.factor", "3")),
                List.of());
        private MetadataImage image = MetadataImage.empty();

        <A> A decide(MetadataCommand<A> command, boolean validateOnly) {
            Decision<A> decision = machine.decide(image, command);
            if (!validateOnly) {
                ImageReplay replay = new ImageReplay(image);
                long index = image.index();
                for (MetadataRecord record : decision.records()) {
                    replay.replay(record, ++index, 1);
                }
                image = replay.image();
            }
            return decision.response();
        }

        private <T> CompletableFuture<AdminResult<T>> response(List<? extends Outcome<?>> verdicts, T value) {
            List<Outcome<T>> outcomes = new ArrayList<>();
            for (Outcome<?> verdict : verdicts) {
                outcomes.add(
                        verdict instanceof Outcome.Rejected<?> no
                                ? new Outcome.Rejected<>(no.fault(), no.detail(), no.pointer())
                                : new Outcome.Ok<>(value));
            }
            return CompletableFuture.completedFuture(new AdminResult<>(-1, outcomes));
        }

        @Override
        public CompletableFuture<AdminResult<CreatedTopic>> createTopics(
                List<TopicSpec> topics, boolean validateOnly, int timeoutMs) {
            List<NewTopic> asked = topics.stream()
                    .map(spec -> new NewTopic(
                            spec.name(),
                            new UUID(3, 3),
                            spec.partitions(),
                            spec.replicationFactor(),
                            spec.assignment(),
                            spec.configs()))
                    .toList();
            return response(
                    decide(new MetadataCommand.CreateTopics(asked), validateOnly),
                    new CreatedTopic(NAME, new UUID(3, 3), 1, 1, Map.of()));
        }

        @Override
        public CompletableFuture<AdminResult<RemovedTopic>> deleteTopics(
                List<TopicKey> topics, boolean validateOnly, int timeoutMs) {
            List<TopicKey> asked = topics.stream()
                    .map(ref -> new TopicKey(ref.name(), ref.id(), ref.expectedChangedIndex()))
                    .toList();
            return response(
                    decide(new MetadataCommand.DeleteTopics(asked), validateOnly),
                    new RemovedTopic(NAME, new UUID(3, 3)));
        }

        @Override
        public CompletableFuture<AdminResult<ExpandedTopic>> createPartitions(
                List<PartitionIncrease> growths, boolean validateOnly, int timeoutMs) {
            throw new AssertionError("grown " + growths);
        }

        @Override
        public CompletableFuture<AdminResult<AlteredResource>> alterConfigs(
                List<ConfigChange> changes, boolean validateOnly, int timeoutMs) {
            throw new AssertionError("altered " + changes);
        }
    }
}
