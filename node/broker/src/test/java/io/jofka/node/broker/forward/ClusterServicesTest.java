package io.jofka.node.broker.forward;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Node 1 asks node 2 for what node 2 leads. */
final class ClusterServicesTest {
    private static final ProduceOptions OPTIONS = new ProduceOptions(Acks.ALL, 5_000, true);
    private static final ProduceOutcome NOT_LEADER = new ProduceOutcome.Rejected(Fault.NOT_LEADER, "moved");

    private static final ProduceOutcome FULL =
            new ProduceOutcome.Rejected(Fault.OVERLOADED, "The queue of this partition is full.");

    private final LedByTwo images = new LedByTwo();
    private final ScriptedNode here = new ScriptedNode();
    private final ScriptedNode there = new ScriptedNode();
    private final Link link = new Link();
    private final PartitionServices node =
            ClusterServices.of(1, images, new PartitionServices(here, here, here, here), link, images.clock);

    /** Carries what node 1 asks to the answers of node 2, unless a failure is next. */
    private final class Link implements Network {
        final Deque<NetFailure> failures = new ArrayDeque<>();
        final Map<Call, Handler> responses = new HashMap<>();
        final CountDownLatch asked = new CountDownLatch(1);
        volatile boolean cutOff;
        /** Once the failures have been, nobody is reached any more. */
        volatile boolean down;

        Link() {
            new ForwardedCallHandler(2, there, there, there, there).serve(new Network() {
                @Override
                public CompletableFuture<byte[]> call(int to, Call call, byte[] request, int timeoutMs) {
                    throw new UnsupportedOperationException("node 2 only answers");
                }

                @Override
                public void serve(Call call, Handler handler) {
                    responses.put(call, handler);
                }
            });
        }

        @Override
        public CompletableFuture<byte[]> call(int to, Call call, byte[] request, int timeoutMs) {
            assertThat(to, is(2));
            Handler response = responses.get(call);
            if (cutOff) {
                asked.countDown();
                return new CompletableFuture<>();
            }
            if (!failures.isEmpty()) {
                return CompletableFuture.failedFuture(failures.remove());
            }
            if (down) {
                return CompletableFuture.failedFuture(new Unreachable("down"));
            }
            try {
                return response == null
                        ? CompletableFuture.failedFuture(new Rejected("nobody answers"))
                        : response.handle(1, request);
            } catch (Rejected e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void serve(Call call, Handler handler) {
            // what node 1 answers is not asked for here
        }
    }

    private static ByteBuffer batch(long producerId) {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(1, null, ByteBuffer.wrap("v".getBytes(StandardCharsets.UTF_8)), List.of());
        if (producerId >= 0) {
            builder.producer(producerId, (short) 0, 0);
        }
        return builder.build(0, -1);
    }

    private ProduceOutcome produce(long producerId) {
        return node.produce()
                .produce(LedByTwo.partition(0), batch(producerId), OPTIONS)
                .join();
    }

    @Test
    void aProduceGoesToTheLeaderByteForByte() {
        images.leaders(2);
        assertThat(produce(-1), is(new ProduceOutcome.Appended(5, 6, -1, 3, false)));
        assertThat(here.produced, is(empty()));
        assertThat(ByteBuffer.wrap(there.produced.getFirst()), is(batch(-1)));
    }

    @Test
    void aTransactionGoesToTheLeaderWithItsBatches() {
        images.leaders(2);
        assertThat(produceInTransaction(true), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.transactions, contains(new Transaction("t", true)));
    }

    /** Its client finds the new leader itself, since only it knows whether the transaction has ended meanwhile. */
    @Test
    void batchesOfATransactionWithoutAnEpochOfItsOwnAreNeverForwarded() {
        images.leaders(2);
        assertThat(fault(produceInTransaction(false)), is(Fault.NOT_LEADER));
        images.leaders(1);
        images.whenWaitedFor(() -> images.leaders(2));
        here.outcomes.add(NOT_LEADER);
        assertThat(fault(produceInTransaction(false)), is(Fault.NOT_LEADER));
        assertThat(there.produced, is(empty()));
    }

    private static Fault fault(ProduceOutcome outcome) {
        return ((ProduceOutcome.Rejected) outcome).fault();
    }

    private ProduceOutcome produceInTransaction(boolean adds) {
        Optional<Transaction> transaction = Optional.of(new Transaction("t", adds));
        return node.produce()
                .produce(LedByTwo.partition(0), batch(4711), new ProduceOptions(Acks.ALL, 5_000, false, transaction))
                .join();
    }

    /** A gap would be fatal for the client, and only the leader lets it continue on a topic that was created again. */
    @Test
    void aPipelinedBatchThatMeetsAGapAtTheNextLeaderIsLeftToItsClient() {
        images.leaders(1);
        images.whenWaitedFor(() -> images.leaders(2));
        here.outcomes.addAll(List.of(NOT_LEADER, NOT_LEADER));
        there.outcomes.add(new ProduceOutcome.Rejected(Fault.SEQUENCE_GAP, "expected 0"));
        ProduceOptions options = ProduceOptions.pipelined(Acks.ALL, 5_000, Optional.empty(), Optional.empty());
        assertThat(
                fault(node.produce()
                        .produce(LedByTwo.partition(0), batch(4711), options)
                        .join()),
                is(Fault.UNKNOWN_PRODUCER_ID));
    }

    @Test
    void whatIsLedHereStaysHere() {
        images.leaders(1);
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, is(empty()));
    }

    @Test
    void aRefusalOfTheOldLeaderIsTriedAtTheNewOne() {
        images.leaders(1);
        here.outcomes.add(NOT_LEADER);
        images.whenWaitedFor(() -> images.leaders(2));
        here.outcomes.add(NOT_LEADER);
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, hasSize(1));
    }

    @Test
    void aLeaderThatHasNotHeardOfTheTopicYetIsTriedAgain() {
        images.leaders(2);
        there.outcomes.add(new ProduceOutcome.Rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "no such topic"));
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
    }

    @Test
    void aFullLeaderIsWaitedForAndOthersAreToldMeanwhile() {
        TopicPartition partition = LedByTwo.partition(0);
        images.leaders(2);
        there.outcomes.addAll(List.of(FULL, FULL));
        List<CompletableFuture<?>> meanwhile = new ArrayList<>();
        images.whenWaitedFor(() -> {
            meanwhile.add(node.produce().produce(partition, batch(-1), OPTIONS));
            meanwhile.add(node.produce().whenQueueDrained(partition));
            assertThat(meanwhile.getLast().isDone(), is(false));
        });
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, hasSize(3));
        assertThat(meanwhile.getFirst().join(), is(FULL));
        meanwhile.getLast().join();
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
    }

    @Test
    void aLeaderThatStaysFullIsToldWithinTheTimeOfTheRequest() {
        images.leaders(2);
        there.outcomes.addAll(Collections.nCopies(1_000_000, FULL));
        ProduceOutcome outcome = node.produce()
                .produce(LedByTwo.partition(0), batch(-1), new ProduceOptions(Acks.ALL, 20, true))
                .join();
        assertThat(outcome, is(FULL));
        assertThat(there.produced, hasSize(greaterThan(1)));
        assertThat(node.produce().whenQueueDrained(LedByTwo.partition(0)).isDone(), is(true));
    }

    @Test
    void aRequestThatRetriesUntilItsTimeoutOutlastsTheUsualWaitForALeader() {
        ProduceOptions options = new ProduceOptions(Acks.ALL, 30_000, true).retryingUntilTimeout();
        images.leaders(2);
        link.failures.add(new Network.NoResponse("broken"));
        link.failures.add(new Network.Unreachable("down"));
        images.whenWaitedFor(() -> images.clock.advanceMs(20_000));
        assertThat(
                node.produce().produce(LedByTwo.partition(0), batch(7), options).join(),
                instanceOf(ProduceOutcome.Appended.class));
    }

    @Test
    void aLeaderThatCannotBeReachedIsTriedAgain() {
        images.leaders(2);
        link.failures.add(new Network.Unreachable("down"));
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
    }

    @Test
    void withoutSequencesAnUnansweredProduceIsUnknownAndNotRepeated() {
        images.leaders(2);
        link.failures.add(new Network.NoResponse("broken"));
        assertThat(produce(-1), instanceOf(ProduceOutcome.Unknown.class));
        assertThat(there.produced, is(empty()));
    }

    @Test
    void withSequencesAnUnansweredProduceIsRepeated() {
        images.leaders(2);
        link.failures.add(new Network.NoResponse("broken"));
        assertThat(produce(4711), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, hasSize(1));
    }

    @Test
    void aGapOfSequencesIsToldOnlyWhenNoOtherLeaderHasWhatIsMissing() {
        ProduceOutcome gap = new ProduceOutcome.Rejected(Fault.SEQUENCE_GAP, "132 is next");
        images.leaders(1);
        here.outcomes.addAll(List.of(gap, gap));
        images.whenWaitedFor(() -> images.leaders(2));
        assertThat(produce(4711), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, hasSize(1));
        images.leaders(1);
        here.outcomes.addAll(Collections.nCopies(1_000_000, gap));
        ProduceOutcome outcome = node.produce()
                .produce(LedByTwo.partition(0), batch(4711), new ProduceOptions(Acks.ALL, 20, true))
                .join();
        assertThat(outcome, is(gap));
    }

    @Test
    void aLeaderThatIsCutOffIsLeftAloneWhenAnotherTakesItsPlace() throws Exception {
        images.leaders(2);
        link.cutOff = true;
        CompletableFuture<ProduceOutcome> outcome =
                node.produce().produce(LedByTwo.partition(0), batch(4711), new ProduceOptions(Acks.ALL, 60_000, true));
        assertThat(link.asked.await(60, TimeUnit.SECONDS), is(true));
        images.leaders(1);
        assertThat(outcome.get(60, TimeUnit.SECONDS), instanceOf(ProduceOutcome.Appended.class));
        assertThat(here.produced, hasSize(1));
    }

    @Test
    void whatWasPerhapsDoneIsNeverReportedAsRefusedForWantOfALeader() {
        images.leaders(2);
        link.failures.add(new Network.NoResponse("broken"));
        link.down = true;
        ProduceOutcome outcome = node.produce()
                .produce(LedByTwo.partition(0), batch(4711), new ProduceOptions(Acks.ALL, 50, true))
                .join();
        assertThat(outcome, instanceOf(ProduceOutcome.Unknown.class));
    }

    @Test
    void anyRefusalAfterAnUnknownOutcomeLeavesItUnknown() {
        ProduceOutcome refused = new ProduceOutcome.Rejected(Fault.INVALID_TIMESTAMP, "no");
        images.leaders(2);
        link.failures.add(new Network.NoResponse("broken"));
        there.outcomes.add(refused);
        assertThat(produce(4711), instanceOf(ProduceOutcome.Unknown.class));
        images.leaders(1);
        here.outcomes.addAll(List.of(new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "written"), refused));
        assertThat(produce(4711), instanceOf(ProduceOutcome.Unknown.class));
    }

    @Test
    void aLeaderWhoseStorageHasFailedIsReplacedWhereAnotherReplicaIsInSync() {
        images.leaders(1);
        here.outcomes.add(new ProduceOutcome.Rejected(Fault.STORAGE_OFFLINE, "a read failed"));
        images.whenWaitedFor(() -> images.leaders(2));
        here.outcomes.add(new ProduceOutcome.Rejected(Fault.STORAGE_OFFLINE, "a read failed"));
        assertThat(produce(-1), instanceOf(ProduceOutcome.Appended.class));
        assertThat(there.produced, hasSize(1));
    }

    @Test
    void recordErrorsComeBackFromTheLeader() {
        images.leaders(2);
        ProduceOutcome refused = new ProduceOutcome.Rejected(
                Fault.INVALID_RECORD, "no", List.of(new ProduceOutcome.RecordError(3, "bad")));
        there.outcomes.add(refused);
        assertThat(produce(-1), is(refused));
    }

    @Test
    void aFetchAsksEachLeaderAndAnswersInTheOrderAsked() {
        images.leaders(2, 1, 2);
        List<FetchOutcome> outcomes = node.fetch()
                .fetch(new FetchRequest(
                        List.of(position(0), position(1), position(2)), 1, 1 << 20, 0, Isolation.READ_COMMITTED));
        assertThat(
                outcomes.stream().map(ClusterServicesTest::text).toList(),
                contains(
                        "batch " + LedByTwo.TOPIC + "-0",
                        "batch " + LedByTwo.TOPIC + "-1",
                        "batch " + LedByTwo.TOPIC + "-2"));
        assertThat(there.fetched, is(List.of(position(0), position(2))));
        assertThat(here.fetched, is(List.of(position(1))));
    }

    @Test
    void localCopiesAreUsedOnlyIfTheyEqualTheLeadersBatches() {
        images.leaders(2, 2, 2);
        List<FetchPosition> all = List.of(position(0), position(1), position(2));
        List<String> batches = all.stream().map(at -> "batch " + at.partition()).toList();
        here.copies.put(LedByTwo.partition(0), batches.get(0));
        here.copies.put(LedByTwo.partition(1), batches.get(1).replace("batch", "other"));
        here.copies.put(LedByTwo.partition(2), "");
        List<FetchOutcome> outcomes =
                node.fetch().fetch(new FetchRequest(all, 1, 1 << 20, 0, Isolation.READ_COMMITTED));
        assertThat(outcomes.stream().map(ClusterServicesTest::text).toList(), is(batches));
        assertThat(((FetchOutcome.Data) outcomes.getFirst()).offsets(), is(ScriptedNode.OFFSETS));
        assertThat(there.fetched, contains(position(0), position(1), position(2), position(1), position(2)));
    }

    private static FetchPosition position(int partition) {
        return new FetchPosition(LedByTwo.partition(partition), 20 + partition, 1 << 20);
    }

    private static String text(FetchOutcome outcome) {
        return outcome instanceof FetchOutcome.Data data
                ? StandardCharsets.UTF_8.decode(data.slice().toBuffer()).toString()
                : outcome.toString();
    }

    @Test
    void lookUpsAreAnsweredByTheLeader() {
        images.leaders(2);
        assertThat(node.offsets().offsets(LedByTwo.partition(0), -1), is(new Outcome.Ok<>(ScriptedNode.OFFSETS)));
        assertThat(
                node.offsets().offsets(LedByTwo.partition(0), 8),
                is(new Outcome.Rejected<>(Fault.FENCED_LEADER_EPOCH, "fenced")));
        assertThat(node.offsets().endOffsetFor(LedByTwo.partition(0), 6, -1), is(new Outcome.Ok<>(ScriptedNode.END)));
        var found = node.offsets().find(LedByTwo.partition(0), new Query.AtTime(123), Isolation.READ_UNCOMMITTED, -1);
        assertThat(
                found, equalTo(there.find(LedByTwo.partition(0), new Query.AtTime(123), Isolation.READ_COMMITTED, -1)));
        assertThat(node.offsets().deleteRecords(LedByTwo.partition(0), 17).join(), is(new Outcome.Ok<>(17L)));
        assertThat(there.deletedBefore, is(17L));
        assertThat(node.replicas().replica(LedByTwo.partition(0)), is(there.replica(LedByTwo.partition(0))));
        assertThat(node.replicas().producers(LedByTwo.partition(0)), is(there.producers(LedByTwo.partition(0))));
    }

    @Test
    void bytesThatAreNoRequestAreRejected() {
        Random random = new Random(5);
        int rejected = 0;
        for (Map.Entry<Network.Call, Network.Handler> response : link.responses.entrySet()) {
            for (int i = 0; i < 500; i++) {
                byte[] bytes = new byte[1 + random.nextInt(64)];
                random.nextBytes(bytes);
                try {
                    response.getValue().handle(3, bytes).join();
                } catch (Network.Rejected expected) {
                    rejected++;
                }
            }
        }
        assertThat(rejected, is(greaterThan(1_000)));
    }

    @Test
    void leadersTellOfTheirFollowersInOneCallAndReplicasOfThemselves() {
        images.leaders(2, 1, 2);
        List<TopicPartition> asked =
                List.of(LedByTwo.partition(2), LedByTwo.partition(1), LedByTwo.partition(0), LedByTwo.partition(9));
        List<Optional<ReplicaDescriptions.LeaderDescription>> led =
                node.replicas().describeLeaders(asked);
        assertThat(led, equalTo(there.describeLeaders(asked)));
        assertThat(led.getFirst().orElseThrow().followers(), hasSize(2));
        assertThat(led.getLast(), is(Optional.empty()));
        TopicPartition first = LedByTwo.partition(0);
        assertThat(
                node.replicas().logEnd(2, first).join(), is(Optional.of(new ReplicaDescriptions.LogEnd(3, 42, 6, 41))));
        assertThat(node.replicas().logEnd(2, LedByTwo.partition(9)).join(), is(Optional.empty()));
        link.failures.add(new Network.NoResponse("slow"));
        link.failures.add(new Network.Unreachable("gone"));
        assertThat(node.replicas().logEnd(2, first).join(), is(Optional.empty()));
        assertThat(node.replicas().describeLeaders(List.of(first)), is(List.of(Optional.empty())));
    }

    @Test
    void everyNodeTellsItsDirectoriesAtAnyNode() {
        LogDirectory lost = new LogDirectory(Path.of("data", "log"), false, "The disk is gone.", 1L << 40, 7);
        there.directories.add(lost);
        assertThat(node.replicas().directories(2).join(), is(Optional.of(List.of(lost))));
        assertThat(node.replicas().directories(1).join(), is(Optional.of(List.of())));
        link.failures.add(new Network.Unreachable("gone"));
        assertThat(node.replicas().directories(2).join(), is(Optional.empty()));
    }
}
