package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.proto.HeartbeatRequest;
import io.jofka.node.controller.proto.HeartbeatResponse;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.decide.MetadataMachine;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.storage.disk.NioDisk;
import io.jofka.node.storage.snapshot.H2Images;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The loop against a log that does what the test says: elections, late commits, failures. */
class ControllerLoopTest {
    private static final int SELF = 1;
    private static final UUID OTHER_LIFE = new UUID(2, 2);

    @TempDir
    Path directory;

    private final ScriptedLog log = new ScriptedLog();
    private final LocalMetadataImages images = new LocalMetadataImages();
    private final LinkedBlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
    private final AdvancingClock clock = new AdvancingClock();
    private final MetadataEvents events = new MetadataEvents((type, message, details) -> {});
    private SnapshotStore snapshots;
    private ControllerLoop loop;

    @BeforeEach
    void start() {
        snapshots = new SnapshotStore(log, new H2Images(directory, new NioDisk()), events, clock, 1 << 20, 3_600_000);
        loop = new ControllerLoop(
                SELF,
                3,
                log,
                new MetadataMachine(MetadataLimits.defaults(), new EffectiveConfigs(SELF, Map.of()), List.of()),
                new MetadataOutputs(images, snapshots, events),
                clock,
                (what, cause) -> faults.add(cause));
        loop.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        snapshots.close();
    }

    private void lead(int term) throws InterruptedException {
        log.listener().leader(SELF, term);
        if (log.history.isEmpty()) {
            log.awaitAppend();
            log.commit(term);
        }
    }

    private CompletableFuture<ControllerReply<Outcome<Long>>> take(int timeoutMs) {
        return loop.call(new TakeProducerIds(SELF, 10), false, timeoutMs);
    }

    private static Fault fault(CompletableFuture<ControllerReply<Outcome<Long>>> call) throws Exception {
        ControllerReply<Outcome<Long>> reply = call.get(60, TimeUnit.SECONDS);
        assertThat(reply, instanceOf(ControllerReply.Failed.class));
        return ((ControllerReply.Failed<Outcome<Long>>) reply).fault();
    }

    private static long first(CompletableFuture<ControllerReply<Outcome<Long>>> call) throws Exception {
        ControllerReply<Outcome<Long>> reply = call.get(60, TimeUnit.SECONDS);
        assertThat(reply, instanceOf(ControllerReply.Done.class));
        return ((Outcome.Ok<Long>) ((ControllerReply.Done<Outcome<Long>>) reply).response()).value();
    }

    @Test
    void theFirstLeaderNamesTheClusterBeforeItIsReady() throws Exception {
        log.listener().leader(SELF, 1);
        log.awaitAppend();
        assertThat(loop.firstLeader().isDone(), is(false));
        log.commit(1);
        assertThat(loop.firstLeader().get(60, TimeUnit.SECONDS), is(SELF));
        assertThat(images.current().clusterId(), is("scripted"));
    }

    @Test
    void nothingIsAnsweredBeforeTheCommit() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.awaitAppend();
        assertThat(call.isDone(), is(false));
        log.commit(1);
        assertThat(first(call), is(0L));
    }

    @Test
    void appliedIndexCountsWhatWasCommittedBefore() throws Exception {
        lead(1);
        long before = loop.appliedIndex().get(60, TimeUnit.SECONDS);
        var _ = take(60_000);
        log.awaitAppend();
        log.commit(1);
        assertThat(loop.appliedIndex().get(60, TimeUnit.SECONDS), greaterThan(before));
    }

    @Test
    void callsWithoutALeaderEndWithTheirDeadline() throws Exception {
        assertThat(fault(take(30)), is(Fault.NOT_CONTROLLER));
    }

    @Test
    void aCallWaitsForALeaderWithinItsDeadline() throws Exception {
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.listener().leader(SELF, 1);
        log.awaitAppend();
        log.commit(1);
        assertThat(first(call), is(0L));
    }

    @Test
    void anotherLeaderMeansNotController() throws Exception {
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.listener().leader(2, 1);
        assertThat(fault(call), is(Fault.NOT_CONTROLLER));
    }

    @Test
    void whatWasAppendedBeforeLeadershipWasLostIsUnknown() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.awaitAppend();
        log.listener().leader(2, 2);
        log.reject(new io.jofka.node.consensus.MetadataLog.OutcomeUnknown("lost"));
        assertThat(fault(call), is(Fault.OUTCOME_UNKNOWN));
    }

    @Test
    void whatWasNeverAppendedIsCertainlyNotDone() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.awaitAppend();
        log.reject(new io.jofka.node.consensus.MetadataLog.NotLeader("no"));
        assertThat(fault(call), is(Fault.NOT_CONTROLLER));
    }

    @Test
    void aLateCommitIsUnknownAtTheDeadlineAndStillApplied() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.awaitAppend();
        clock.advance(Duration.ofMinutes(1));
        assertThat(fault(call), is(Fault.OUTCOME_UNKNOWN));
        log.commit(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> next = take(60_000);
        log.awaitAppend();
        log.commit(1);
        assertThat(first(next), is(10L));
    }

    @Test
    void moreThanMayWaitIsRefusedAtOnce() throws Exception {
        List<CompletableFuture<ControllerReply<Outcome<Long>>>> waiting =
                List.of(take(60_000), take(60_000), take(60_000));
        assertThat(fault(take(60_000)), is(Fault.OVERLOADED));
        clock.advance(Duration.ofMinutes(1));
        for (CompletableFuture<ControllerReply<Outcome<Long>>> call : waiting) {
            assertThat(fault(call), is(Fault.NOT_CONTROLLER));
        }
        assertThat(loop.waitingCalls(), is(0));
    }

    @Test
    void waitingCallsShareOneAppendAndSeeEachOther() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> one = take(60_000);
        log.awaitAppend();
        CompletableFuture<ControllerReply<Outcome<Long>>> two = take(60_000);
        CompletableFuture<ControllerReply<Outcome<Long>>> three = take(60_000);
        log.commit(1);
        assertThat(first(one), is(0L));
        log.awaitAppend();
        log.commit(1);
        assertThat(first(two), is(10L));
        assertThat(first(three), is(20L));
    }

    @Test
    void theImageNeverGoesBackWhenTheEngineTellsItsHistoryAgain() throws Exception {
        lead(1);
        CompletableFuture<ControllerReply<Outcome<Long>>> call = take(60_000);
        log.awaitAppend();
        log.commit(1);
        first(call);
        AtomicInteger steps = new AtomicInteger();
        images.onChange((before, after) -> {
            assertThat(after.index() >= before.index(), is(true));
            steps.incrementAndGet();
        });
        long index = images.current().index();
        log.listener().loaded(-1, 0, Collections.emptyIterator());
        log.listener().committed(1, List.copyOf(log.history));
        log.listener().leader(SELF, 2);
        CompletableFuture<ControllerReply<Outcome<Long>>> next = take(60_000);
        log.awaitAppend();
        assertThat(images.current().index(), is(index));
        assertThat(steps.get(), is(1));
        log.commit(2);
        assertThat(first(next), is(10L));
        assertThat(steps.get(), is(2));
    }

    @Test
    void aRecordThatCannotBeReadEndsTheNode() throws Exception {
        lead(1);
        log.listener().committed(1, List.of(new Committed(99, new byte[] {1, 2, 3})));
        assertThat(faults.poll(60, TimeUnit.SECONDS), instanceOf(UnreadableMetadata.class));
        assertThat(fault(take(60_000)), is(Fault.SHUTTING_DOWN));
    }

    @Test
    void theEngineFailureIsPassedOn() throws Exception {
        log.listener().failed(new IllegalStateException("disk"));
        assertThat(faults.poll(60, TimeUnit.SECONDS), instanceOf(IllegalStateException.class));
        assertThat(loop.firstLeader().isCompletedExceptionally(), is(true));
        assertThat(faults, hasSize(0));
    }

    /** A network in which nobody ever answers. */
    private static final class Silence implements Network {
        final CountDownLatch asked = new CountDownLatch(1);

        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            asked.countDown();
            return new CompletableFuture<>();
        }

        @Override
        public void serve(Call call, Handler handler) {
            // nobody asks
        }
    }

    @Test
    void aControllerThatIsCutOffIsAskedNoLongerWhenAnotherLeads() throws Exception {
        Silence net = new Silence();
        lead(1);
        log.listener().leader(2, 2);
        assertThat(fault(take(30)), is(Fault.NOT_CONTROLLER));
        CommandSubmitter submitter =
                new CommandSubmitter(SELF, false, loop, images, net, clock, MetadataPlane::schedule);
        CompletableFuture<ControllerReply<Outcome<Long>>> reply =
                submitter.submit(new TakeProducerIds(SELF, 10), false, 60_000);
        assertThat(net.asked.await(60, TimeUnit.SECONDS), is(true));
        log.listener().leader(SELF, 3);
        log.awaitAppend();
        log.commit(3);
        assertThat(first(reply), is(0L));
    }

    @Test
    void afterASilenceTheImageIsInDoubtUntilItHasWhatTheControllerHad() throws Exception {
        lead(1);
        log.listener().leader(2, 2);
        assertThat(fault(take(30)), is(Fault.NOT_CONTROLLER));
        TalkingController controller = new TalkingController();
        Heartbeats heartbeats = new Heartbeats(
                new Incarnation(SELF, new UUID(1, 1)),
                loop,
                images,
                controller,
                controller,
                new HeartbeatConfig(250, 1_500, 300_000),
                () -> true);
        controller.passMs(1_000);
        heartbeats.tick();
        assertThat(heartbeats.contact(), is(MetadataImages.ControllerContact.CURRENT));
        controller.passMs(2_000);
        assertThat(heartbeats.contact(), is(MetadataImages.ControllerContact.DOUBTFUL));
        controller.passMs(3_000);
        assertThat(heartbeats.contact(), is(MetadataImages.ControllerContact.LOST));
        long next = images.current().index() + 1;
        controller.index = next;
        heartbeats.tick();
        assertThat(heartbeats.contact(), is(MetadataImages.ControllerContact.DOUBTFUL));
        byte[] record = RecordCodec.bytes(new MetadataRecord.ProducerIdBlock(2, 0, 10));
        log.listener().committed(2, List.of(new MetadataLog.Committed(next, record)));
        assertThat(images.await(next, 60_000), is(true));
        assertThat(heartbeats.contact(), is(MetadataImages.ControllerContact.CURRENT));
    }

    @Test
    void aNodeThatRefusesConnectionsIsFencedBeforeItMissesAHeartbeat() throws Exception {
        lead(1);
        TalkingController net = new TalkingController();
        Heartbeats heartbeats = watching(net);
        heartbeats.tick();
        net.hear(2, OTHER_LIFE);
        net.gone = true;
        net.passMs(150);
        heartbeats.tick();
        assertThat("nobody has asked it", net.probes, is(1));
        var _ = new ConnectionFailureMonitor(net, heartbeats::rejected).call(2, Network.Call.REPLICA, new byte[0], 100);
        heartbeats.tick();
        assertThat(images.current().node(2).orElseThrow().fenced(), is(false));
        net.passMs(120);
        heartbeats.tick();
        assertFenced();
    }

    @Test
    void aNewControllerHasNoticedAlreadyWhoHasGone() throws Exception {
        lead(1);
        TalkingController net = new TalkingController();
        Heartbeats heartbeats = watching(net);
        log.listener().leader(3, 2);
        heartbeats.rejected(2);
        net.passMs(120);
        heartbeats.rejected(2);
        net.gone = true;
        log.listener().leader(SELF, 3);
        CompletableFuture<ControllerReply<Outcome<Long>>> served = take(60_000);
        log.awaitAppend();
        log.commit(3);
        assertThat(first(served), is(0L));
        heartbeats.tick();
        assertFenced();
    }

    @Test
    void aControllerTellsItselfWhatIsCommittedOnlyIfAMajorityKnowsNoLaterTerm() throws Exception {
        lead(1);
        TalkingController net = new TalkingController();
        Heartbeats heartbeats = watching(net);
        net.term = 1;
        assertThat(
                heartbeats.committedIndex().get(60, TimeUnit.SECONDS),
                is(images.current().index()));
        net.term = 2;
        assertThat(heartbeats.committedIndex().isCompletedExceptionally(), is(true));
        net.term = 1;
        net.gone = true;
        assertThat(heartbeats.committedIndex().isCompletedExceptionally(), is(true));
    }

    private Heartbeats watching(TalkingController net) throws Exception {
        NodeImage node = new NodeImage(2, OTHER_LIFE, true, false, false, "", NodeImage.withLevel(Map.of()), List.of());
        CompletableFuture<ControllerReply<Outcome<OptionalInt>>> registered =
                loop.call(RegisterNode.of(images.image(), node), false, 60_000);
        log.awaitAppend();
        log.commit(1);
        assertThat(registered.get(60, TimeUnit.SECONDS), instanceOf(ControllerReply.Done.class));
        return new Heartbeats(
                new Incarnation(SELF, new UUID(1, 1)),
                loop,
                images,
                net,
                net,
                new HeartbeatConfig(250, 1_500, 300_000),
                () -> false);
    }

    private void assertFenced() throws InterruptedException {
        log.awaitAppend();
        long index = images.current().index();
        log.commit(loop.term());
        assertThat(images.await(index + 1, 60_000), is(true));
        assertThat(images.current().node(2).orElseThrow().fenced(), is(true));
    }

    /** Takes every heartbeat; its clock is the test's. */
    private static final class TalkingController implements Network, Clock {
        long index;
        int term;
        boolean gone;
        int probes;
        private long nanos;
        private Handler heartbeats = (_, _) -> new CompletableFuture<>();

        void hear(int node, UUID life) {
            var _ = heartbeats.handle(
                    node,
                    HeartbeatRequest.newBuilder()
                            .setNode(node)
                            .setIncarnationHigh(life.getMostSignificantBits())
                            .setIncarnationLow(life.getLeastSignificantBits())
                            .setReady(true)
                            .build()
                            .toByteArray());
        }

        void passMs(long ms) {
            nanos += TimeUnit.MILLISECONDS.toNanos(ms);
        }

        @Override
        public long wallMs() {
            return 0;
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            if (call.equals(Call.HEARTBEAT)) {
                probes++;
            }
            if (gone) {
                return CompletableFuture.failedFuture(new PortClosed("node " + node + " has ended"));
            }
            return CompletableFuture.completedFuture(HeartbeatResponse.newBuilder()
                    .setController(true)
                    .setIndex(index)
                    .setTerm(term)
                    .build()
                    .toByteArray());
        }

        @Override
        public void serve(Call call, Handler handler) {
            heartbeats = handler;
        }
    }
}
