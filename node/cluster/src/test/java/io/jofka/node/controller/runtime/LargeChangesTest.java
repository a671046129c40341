package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SystemClock;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes of more partitions than one decision holds, and commands that the controller's own node asks for. */
final class LargeChangesTest {
    private static final int SELF = 1;
    private static final int PARTITIONS = 5;
    private static final int MAX_CHANGES = 2;

    private final ScriptedLog log = new ScriptedLog();
    private final LocalMetadataImages images = new LocalMetadataImages();
    private final SystemClock clock = new SystemClock();
    private final ControllerLoop loop = new ControllerLoop(
            SELF,
            10,
            log,
            new MetadataMachine(
                    new MetadataLimits(100, 100, 3, 100, 1 << 20, MAX_CHANGES),
                    new EffectiveConfigs(SELF, Map.of()),
                    List.of()),
            new MetadataOutputs(
                    images, new SimulatedSnapshots(log, 1 << 20), new MetadataEvents((type, message, details) -> {})),
            clock,
            (what, cause) -> {
                throw new AssertionError(what, cause);
            });

    /** Two nodes, of which the first leads all partitions. */
    @BeforeEach
    void start() throws Exception {
        loop.start();
        log.listener().leader(SELF, 1);
        log.awaitAppend();
        log.commit(1);
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assignment.put(partition, List.of(1, 2));
        }
        for (int id = 1; id <= 2; id++) {
            UUID life = new UUID(7, id);
            commit(new RegisterNode(
                    new NodeImage(id, life, true, true, true, "", NodeImage.withLevel(Map.of()), List.of()),
                    Optional.empty()));
            commit(new FenceNode(id, life, false));
        }
        commit(new MetadataCommand.CreateTopics(
                List.of(new MetadataCommand.NewTopic("t", new UUID(1, 1), -1, -1, assignment, Map.of()))));
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
    }

    private <A> void commit(MetadataCommand<A> command) throws Exception {
        CompletableFuture<ControllerReply<A>> call = loop.call(command, false, 10_000);
        log.awaitAppend();
        log.commit(1);
        assertThat(call.get(10, TimeUnit.SECONDS), instanceOf(ControllerReply.Done.class));
    }

    private long ledBy(int node) {
        return images.current().topic("t").orElseThrow().partitions().stream()
                .filter(partition -> partition.leader() == node)
                .count();
    }

    @Test
    void aNodeThatLeadsMoreThanOneDecisionChangesHandsOverAll() throws Exception {
        CompletableFuture<ControllerReply<Outcome<OptionalInt>>> drained =
                loop.call(new DrainNode(1, true), false, 10_000);
        for (int left = PARTITIONS; left > 0; left -= MAX_CHANGES) {
            log.awaitAppend();
            assertThat("answered after the last part", drained.isDone(), is(false));
            assertThat(ledBy(1), is((long) left));
            log.commit(1);
        }
        assertThat(drained.get(10, TimeUnit.SECONDS), instanceOf(ControllerReply.Done.class));
        assertThat(ledBy(1), is(0L));
    }

    @Test
    void aChangeThatIsOnlyBegunWhenTheLeadMovesIsNotCertainlyUndone() throws Exception {
        CompletableFuture<ControllerReply<Outcome<OptionalInt>>> drained =
                loop.call(new DrainNode(1, true), false, 10_000);
        log.awaitAppend();
        log.commit(1);
        log.awaitAppend();
        log.reject(new MetadataLog.NotLeader("no"));
        ControllerReply<Outcome<OptionalInt>> reply = drained.get(10, TimeUnit.SECONDS);
        assertThat(reply, instanceOf(ControllerReply.Failed.class));
        assertThat(((ControllerReply.Failed<?>) reply).fault(), is(Fault.OUTCOME_UNKNOWN));
    }

    @Test
    void whatTheControllersOwnNodeAsksForIsTriedAgainWhenTheLeadMoves() throws Exception {
        CommandSubmitter submitter =
                new CommandSubmitter(SELF, false, loop, images, new Nobody(), clock, MetadataPlane::schedule);
        CompletableFuture<ControllerReply<Outcome<Long>>> taken =
                submitter.submit(new TakeProducerIds(SELF, 10), false, 60_000);
        log.awaitAppend();
        log.reject(new MetadataLog.NotLeader("no"));
        log.awaitAppend();
        log.commit(1);
        assertThat(taken.get(10, TimeUnit.SECONDS), instanceOf(ControllerReply.Done.class));
    }

    private static final class Nobody implements Network {
        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            throw new AssertionError("node " + node + " is asked");
        }

        @Override
        public void serve(Call call, Handler handler) {
            // nobody asks
        }
    }
}
