package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.proto.HeartbeatResponse;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.decide.MetadataMachine;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.storage.disk.NioDisk;
import io.jofka.node.storage.snapshot.H2Images;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 becomes the active controller of a cluster at level 1. Node 5 has registered with level 12, the others with 11. */
class MinimumLevelTest {
    private final ScriptedLog log = new ScriptedLog();
    private final LocalMetadataImages images = new LocalMetadataImages();
    private final AdvancingClock clock = new AdvancingClock();
    private SnapshotStore snapshots;
    private ControllerLoop loop;

    private static NodeImage node(int id, int level) {
        Map<String, NodeImage.Endpoint> endpoints = Map.of("metadata-level", new NodeImage.Endpoint("", level));
        return new NodeImage(id, new UUID(1, id), true, true, false, "", endpoints, List.of());
    }

    @BeforeEach
    void start(@TempDir Path directory) throws InterruptedException {
        MetadataEvents events = new MetadataEvents((_, _, _) -> {});
        snapshots = new SnapshotStore(log, new H2Images(directory, new NioDisk()), events, clock, 1 << 20, 3_600_000);
        loop = new ControllerLoop(
                1,
                3,
                log,
                new MetadataMachine(MetadataLimits.defaults(), new EffectiveConfigs(1, Map.of()), List.of()),
                new MetadataOutputs(images, snapshots, events),
                clock,
                (_, _) -> {});
        log.start(loop);
        Stream<MetadataRecord> records = Stream.concat(
                Stream.of(new MetadataRecord.Cluster("scripted"), new MetadataRecord.Feature("metadata", 1)),
                Stream.of(node(1, 11), node(2, 11), node(3, 11), node(4, 11), node(5, 12))
                        .map(MetadataRecord.NodeRegistered::new));
        var _ = log.append(1, records.map(RecordCodec::bytes).toList());
        log.commit(1);
        log.listener().leader(1, 2);
        loop.runOnce(0);
    }

    @AfterEach
    void stop() {
        snapshots.close();
    }

    private <A> ControllerReply<A> run(MetadataCommand<A> command) throws InterruptedException {
        CompletableFuture<ControllerReply<A>> reply = loop.call(command, false, 600_000);
        loop.runOnce(0);
        if (log.hasAppend()) {
            log.commit(2);
            loop.runOnce(0);
        }
        return reply.resultNow();
    }

    private <T> Outcome<T> decided(MetadataCommand<Outcome<T>> command) throws InterruptedException {
        return ((ControllerReply.Done<Outcome<T>>) run(command)).response();
    }

    @Test
    void nothingIsDecidedBeforeTheMinimumLevelAndCallersMayRetry() throws InterruptedException {
        long index = images.current().index();
        for (MetadataCommand<?> command : List.of(
                new TakeProducerIds(2, 10), new RaiseMetadataLevel(11), RegisterNode.of(images.image(), node(6, 12)))) {
            assertThat(((ControllerReply.Failed<?>) run(command)).fault(), is(Fault.NOT_CONTROLLER));
        }
        assertThat(images.current().index(), is(index));

        assertThat(decided(new RaiseMetadataLevel(MetadataLevel.MINIMUM)), is(new Outcome.Ok<>(12)));
        assertThat(decided(new TakeProducerIds(2, 10)), is(new Outcome.Ok<>(0L)));
    }

    @Test
    void theLevelNeverFallsAndNeverExceedsWhatTheControllerSupports() throws InterruptedException {
        var _ = decided(new RaiseMetadataLevel(MetadataLevel.MINIMUM));
        assertThat(decided(new RaiseMetadataLevel(7)), is(new Outcome.Ok<>(12)));
        assertThat(
                decided(new RaiseMetadataLevel(MetadataLevel.SUPPORTED + 1)).isRejectedWith(Fault.FEATURE_OFF),
                is(true));
        assertThat(images.current().metadataLevel(), is(12));
    }

    @Test
    void onlyNodesThatSupportTheLevelCanRegister() throws InterruptedException {
        var _ = decided(new RaiseMetadataLevel(MetadataLevel.MINIMUM));
        assertThat(
                decided(RegisterNode.of(images.image(), node(6, 11))).toString(),
                containsString("level 12, which node 6 does not support: upgrade it"));
        assertThat(decided(RegisterNode.of(images.image(), node(2, 12))), instanceOf(Outcome.Ok.class));
    }

    /** Node 3 is upgraded but has not registered again, node 4 is stopped, and node 5 runs version 0.1.0. */
    @Test
    void onlyANodeThatStillRunsItsOldVersionIsOutdated() {
        Network net = new Network() {
            @Override
            public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
                return node == 4
                        ? CompletableFuture.failedFuture(new PortClosed("node 4 has ended"))
                        : CompletableFuture.completedFuture(HeartbeatResponse.newBuilder()
                                .setSupportedLevel(node == 3 ? MetadataLevel.SUPPORTED : 0)
                                .build()
                                .toByteArray());
            }

            @Override
            public void serve(Call call, Handler handler) {
                // nobody calls this node
            }
        };
        Heartbeats heartbeats = new Heartbeats(
                new Incarnation(1, new UUID(2, 1)),
                loop,
                images,
                net,
                clock,
                new HeartbeatConfig(250, 1_500, 300_000),
                () -> false);
        assertThat(heartbeats.outdatedNodes().resultNow(), contains(2));
    }
}
