package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.sim.AdvancingClock;
import io.jofka.node.sim.LocalNet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several metadata logs with the real engine and real files, over a network in memory. */
@Tag("slow")
final class KafkaRaftClusterTest {
    private static final List<Integer> VOTERS = List.of(0, 1, 2);
    private static final long DEADLINE_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** A fetch timeout that is longer than a test waits, so that a leader stays in office on a slow machine. */
    private static final int ENDLESS_FETCH_MS = (int) TimeUnit.NANOSECONDS.toMillis(2 * DEADLINE_NANOS);

    @TempDir
    Path directory;

    private final AdvancingClock clock = new AdvancingClock();
    private final LocalNet net = new LocalNet();
    private final Map<Integer, MetadataLog> logs = new HashMap<>();
    private final Map<Integer, Recorder> recorders = new HashMap<>();
    private final List<String> acknowledged = new ArrayList<>();

    @AfterEach
    void close() {
        clock.resume();
        logs.values().forEach(MetadataLog::close);
    }

    /** Starts all voters, and returns the leader that they all follow from now on. */
    private int startWithLastingLeader() throws Exception {
        VOTERS.forEach(node -> start(node, ENDLESS_FETCH_MS));
        put("first");
        awaitEverywhere();
        return log(0).status().leader();
    }

    private void start(int node) {
        start(node, 600);
    }

    private void start(int node, int fetchMs) {
        start(new RaftConfig(directory.resolve("n" + node), node, "test-cluster", VOTERS, 300, fetchMs, 8 << 20));
    }

    private void start(RaftConfig config) {
        int node = config.nodeId();
        MetadataLog log = new KafkaRaftMetadataLog(config, net.of(node), clock, new SecureRandomSource());
        Recorder recorder = new Recorder();
        logs.put(node, log);
        recorders.put(node, recorder);
        log.start(recorder);
    }

    private MetadataLog log(int node) {
        return java.util.Objects.requireNonNull(logs.get(node));
    }

    private Recorder recorder(int node) {
        return java.util.Objects.requireNonNull(recorders.get(node));
    }

    private void stop(int node) {
        net.down(node);
        MetadataLog log = logs.remove(node);
        if (log != null) {
            log.close();
        }
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long began = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat("in time: " + what, System.nanoTime() - began < DEADLINE_NANOS, is(true));
            java.util.concurrent.locks.LockSupport.parkNanos(5_000_000);
        }
    }

    /** Appends at whoever leads, until one append is acknowledged. */
    private int put(String text) throws Exception {
        long began = System.nanoTime();
        while (System.nanoTime() - began < DEADLINE_NANOS) {
            for (Map.Entry<Integer, MetadataLog> entry : Map.copyOf(logs).entrySet()) {
                QuorumView view = entry.getValue().status();
                if (view.leader() == entry.getKey()) {
                    try {
                        entry.getValue()
                                .append(view.term(), List.of(text.getBytes(StandardCharsets.UTF_8)))
                                .get(5, TimeUnit.SECONDS);
                        acknowledged.add(text);
                        return entry.getKey();
                    } catch (ExecutionException | TimeoutException e) {
                        // not, or not known to be, committed: tried again, which may write it twice
                    }
                }
            }
            java.util.concurrent.locks.LockSupport.parkNanos(5_000_000);
        }
        throw new AssertionError("no leader took " + text);
    }

    private void awaitEverywhere() throws InterruptedException {
        for (int node : logs.keySet()) {
            Recorder recorder = recorder(node);
            await(
                    "node " + node + " has all of " + acknowledged,
                    () -> recorder.records().containsAll(acknowledged));
        }
    }

    private void wipe(int node) throws IOException {
        try (var files = Files.walk(directory.resolve("n" + node))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void awaitVoter(int node) throws InterruptedException {
        await("it is a voter again", () -> {
            try {
                return membership(node).contains("membership=SETTLED");
            } catch (IOException e) {
                return false;
            }
        });
    }

    private String membership(int node) throws IOException {
        return Files.readString(directory.resolve("n" + node).resolve("identity"));
    }

    @Test
    void threeVotersCommitAndGoOnWithoutTheirLeader() throws Exception {
        VOTERS.forEach(this::start);
        for (int i = 0; i < 10; i++) {
            put("r" + i);
        }
        awaitEverywhere();
        int leader = put("last of the first leader");
        stop(leader);
        assertThat(put("first of the second leader"), is(not(leader)));
        start(leader);
        awaitEverywhere();
    }

    @Test
    void deadLeaderIsSucceededBeforeTheFetchTimeout() throws Exception {
        int leader = startWithLastingLeader();
        net.down(leader);
        await(
                "another leads",
                () -> VOTERS.stream()
                        .filter(node -> node != leader)
                        .anyMatch(node -> log(node).status().leader() == node));
        stop(leader);
        assertThat(put("of the second leader"), is(not(leader)));
    }

    @Test
    void allStoppedAndStartedHaveAll() throws Exception {
        VOTERS.forEach(this::start);
        put("before");
        List.copyOf(logs.values()).parallelStream().forEach(MetadataLog::close);
        VOTERS.forEach(this::start);
        put("after");
        awaitEverywhere();
    }

    @Test
    void whoClosesWaitsForASuccessorOnlyWhereThereCanBeOne() throws Exception {
        VOTERS.forEach(this::start);
        for (int left = VOTERS.size(); left > 0; left--) {
            int closes =
                    left > 1 ? put("with " + left) : logs.keySet().iterator().next();
            // the engine's own patience of 5 s never ends
            clock.stopAfter(Duration.ofSeconds(4));
            CompletableFuture.runAsync(log(closes)::close, Thread::startVirtualThread)
                    .get(60, TimeUnit.SECONDS);
            clock.resume();
            logs.remove(closes);
        }
    }

    @Test
    void firstStartNeedsAllVoters() throws Exception {
        start(0);
        start(1);
        // both have asked each other by then, and wait for the third
        await(
                "nobody leads",
                () -> log(0).status().leader() == -1 && log(1).status().leader() == -1);
        assertThat(membership(0), containsString("membership=NEW"));
        start(2);
        put("r");
        awaitEverywhere();
    }

    @ParameterizedTest
    @CsvSource({
        "__cluster_metadata-0/00000000000000000000.log,false",
        "__cluster_metadata-0/00000000000000000000.log,true",
        "vote,false",
        "vote,true"
    })
    void voterWithADamagedFileFetchesTheLogAgain(String name, boolean deleted) throws Exception {
        VOTERS.forEach(this::start);
        put("before the damage");
        awaitEverywhere();
        stop(2);
        Path file = directory.resolve("n2").resolve(name);
        if (deleted) {
            Files.delete(file);
        } else {
            flip(file, 65);
        }
        start(2);
        put("after the damage");
        awaitEverywhere();
        awaitVoter(2);
    }

    @Test
    void voterWithoutItsVoteAndItsFlushedIndexFetchesTheLogAgain() throws Exception {
        VOTERS.forEach(this::start);
        put("before the damage");
        awaitEverywhere();
        stop(2);
        Files.delete(directory.resolve("n2").resolve(VoteFile.NAME));
        Files.delete(directory.resolve("n2").resolve(FlushedIndexFile.NAME));
        start(2);
        put("after the damage");
        awaitEverywhere();
        awaitVoter(2);
    }

    private static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        assertThat(file.toFile().setWritable(true), is(true));
        Files.write(file, bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {".checkpoint", ".log"})
    void newNodeGetsANewSnapshotInsteadOfDamagedFiles(String suffix) throws Exception {
        int leader = startWithLastingLeader();
        int term = log(leader).status().term();
        long index = log(leader).append(term, List.of(new byte[] {'x'})).get(20, TimeUnit.SECONDS);
        List<byte[]> state = List.of("first".getBytes(StandardCharsets.UTF_8), new byte[] {'x'});
        if (suffix.equals(".checkpoint")) {
            assertThat(log(leader).snapshot(index, term, state.iterator()), is(true));
        }
        try (var files = Files.list(directory.resolve("n" + leader + "/__cluster_metadata-0"))) {
            Path file = files.filter(one -> one.toString().endsWith(suffix))
                    .sorted()
                    .toList()
                    .getLast();
            flip(file, (int) Files.size(file) - 2);
        }
        start(3);
        await("the damage is found", () -> log(leader).damage().isPresent());
        assertThat(log(leader).snapshot(index, term, state.iterator()), is(true));
        recorder(3).awaitRecords(List.of("first", "x"));
        assertThat(log(leader).damage(), is(Optional.empty()));
    }

    @Test
    void wipedVoterFollowsUntilItHasAllAndThenVotes() throws Exception {
        VOTERS.forEach(this::start);
        put("before the loss");
        awaitEverywhere();
        stop(2);
        wipe(2);
        stop(1);
        start(2);
        await("the wiped voter listens", () -> log(2).status().leader() == -1);
        assertThat("one voter has not spoken yet", membership(2), not(containsString("membership=SETTLED")));
        start(1);
        put("after the loss");
        awaitEverywhere();
        awaitVoter(2);
        stop(0);
        put("with the vote of the wiped one");
        awaitEverywhere();
    }

    @Test
    void isolatedLeaderLosesItsOfficeAndItsUncommittedTail() throws Exception {
        VOTERS.forEach(this::start);
        int leader = put("committed");
        awaitEverywhere();
        net.isolate(leader);
        QuorumView view = log(leader).status();
        var lost = log(leader).append(view.term(), List.of("never committed".getBytes(StandardCharsets.UTF_8)));
        await(
                "the others have elected one of them",
                () -> VOTERS.stream()
                        .filter(node -> node != leader)
                        .anyMatch(node -> log(node).status().leader() == node));
        await("the isolated leader has given up", () -> log(leader).status().leader() != leader);
        put("of the majority");
        net.heal();
        awaitEverywhere();
        await("the outcome is told", lost::isDone);
        assertThat(lost.isCompletedExceptionally(), is(true));
    }

    @Test
    void folderOfAnotherClusterIsRefused() {
        start(0);
        stop(0);
        RaftConfig other = new RaftConfig(directory.resolve("n0"), 0, "another", VOTERS, 300, 600, 8 << 20);
        var rejection = assertThrows(UnusableMetadataDirectoryException.class, () -> start(other));
        assertThat(rejection.getMessage(), containsString("belongs to the cluster test-cluster"));
        assertThat(rejection.getMessage(), containsString("set jofka.cluster.id=test-cluster on all nodes"));
    }

    @Test
    void hostileMessagesAreRefused() throws Exception {
        VOTERS.forEach(this::start);
        put("before");
        var stranger = net.of(9);
        byte[][] bad = {
            {},
            {0},
            {0, 52, 0, 1},
            {0, 52, 127, 127, 1, 2, 3},
            {-1, -1, 0, 0},
            new byte[100],
            {0, 1, 0, 17, 5, 5, 5, 5},
            RaftWire.request(new org.apache.kafka.common.message.ListGroupsRequestData())
        };
        for (byte[] bytes : bad) {
            var response = stranger.call(0, io.jofka.node.common.Network.Call.RAFT, bytes, 5_000);
            await("an answer", response::isDone);
            assertThat(response.isCompletedExceptionally(), is(true));
        }
        put("after");
        awaitEverywhere();
    }

    /** Until it knows a leader, the engine of a broker asks to be polled again at once. */
    @Test
    void brokerThatWaitsForControllersLeavesTheProcessorAlone() throws Exception {
        VOTERS.forEach(this::start);
        start(7);
        put("known to the broker");
        awaitEverywhere();
        List.of(7, 0, 1, 2).forEach(this::stop);
        RaftReplica.skipVotes(new VoteFile(directory.resolve("n7")), 1_000);
        start(7);
        long wall = TimeUnit.MILLISECONDS.toNanos(1_500);
        // the engine begins to hurry after its election timeout
        java.util.concurrent.locks.LockSupport.parkNanos(wall);
        long before = engineCpuNanos();
        java.util.concurrent.locks.LockSupport.parkNanos(wall);
        assertThat(engineCpuNanos() - before, is(lessThan(wall / 10)));
    }

    private static long engineCpuNanos() {
        var threads = java.lang.management.ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("jofka-metadata--io-thread"))
                .mapToLong(thread -> Math.max(0, threads.getThreadCpuTime(thread.threadId())))
                .sum();
    }

    @Test
    void leadershipIsHandedToTheVoterThatIsNamed() throws Exception {
        VOTERS.forEach(this::start);
        put("first");
        awaitEverywhere();
        for (int wanted : List.of(2, 0, 1, 2)) {
            await("node " + wanted + " leads", () -> {
                for (int node : VOTERS) {
                    QuorumView view = log(node).status();
                    if (view.leader() == node && node != wanted && isCaughtUp(view, wanted)) {
                        log(node).transfer(view.term(), wanted);
                    }
                }
                return log(wanted).status().leader() == wanted;
            });
            put("after the transfer to " + wanted);
            awaitEverywhere();
        }
    }

    private void startChanging(int node, List<Integer> named) {
        start(new RaftConfig(directory.resolve("n" + node), node, "test-cluster", named, 300, 600, 8 << 20));
    }

    /** At the leader of the moment, until it is so. */
    private void setVoter(int node, boolean votes) throws Exception {
        await("node " + node + (votes ? " votes" : " does not vote"), () -> {
            for (int leader : logs.keySet()) {
                QuorumView view = log(leader).status();
                if (view.leader() == leader && leader == node && !votes) {
                    log(leader).resign(view.term());
                } else if (view.leader() == leader) {
                    // a node that has lost its disk is there twice for a while
                    var known = votes ? view.observers() : view.voters();
                    known.stream()
                            .filter(one -> one.nodeId() == node
                                    && (!votes
                                            || one.directoryId()
                                                    .equals(log(node).directoryId())))
                            .findFirst()
                            .ifPresent(one -> log(leader)
                                    .changeVoter(new MetadataLog.VoterChange(votes, node, one.directoryId()))
                                    .join());
                    return !view.voters().isEmpty()
                            && votes == view.voters().stream().anyMatch(one -> one.nodeId() == node);
                }
            }
            return false;
        });
    }

    @Test
    void votersAreReplacedOneAfterAnotherWhileTheClusterRuns() throws Exception {
        VOTERS.forEach(node -> startChanging(node, VOTERS));
        put("of the founders");
        for (int old : VOTERS) {
            startChanging(old + 3, List.of(0, 1, 2, old + 3));
            setVoter(old + 3, true);
            setVoter(old, false);
            stop(old);
            put("without " + old);
        }
        awaitEverywhere();
        stop(4);
        wipe(4);
        startChanging(4, List.of(3, 4, 5));
        put("while a disk is lost");
        awaitVoter(4);
        stop(3);
        put("with the vote of the new disk");
        awaitEverywhere();
    }

    private static boolean isCaughtUp(QuorumView view, int node) {
        return view.voters().stream().anyMatch(v -> v.nodeId() == node && v.logEndOffset() == view.logEndOffset());
    }

    @Test
    void theSuccessorStandsFirstAndNobodyElseLeads() throws Exception {
        int first = startWithLastingLeader();
        // the engine puts the voter with more of the log, or with the lower id, first: ask for the other one
        int wanted = VOTERS.stream()
                .filter(node -> node != first)
                .mapToInt(n -> n)
                .max()
                .orElseThrow();
        await("the successor has all", () -> isCaughtUp(log(first).status(), wanted));
        int term = log(first).status().term();
        // no election timeout passes
        clock.stop();
        log(first).transfer(term, wanted);
        await(
                "the next leader",
                () -> log(wanted).status().term() > term && log(wanted).status().leader() >= 0);
        assertThat(log(wanted).status().leader(), is(wanted));
        assertThat(log(wanted).status().term(), is(term + 1));
    }
}
