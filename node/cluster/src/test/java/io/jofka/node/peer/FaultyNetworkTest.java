package io.jofka.node.peer;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two nodes on real connections, one of which loses and delays messages; both ports, since bulk has its own. */
final class FaultyNetworkTest {
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final List<Network.Call> BOTH_PORTS = List.of(Network.Call.COMMAND, Network.Call.FETCH);
    private static final int SHORT_MS = 300;

    private record Way(int from, int to) {}

    private static final Map<Integer, PeerAddress> BOOK = new ConcurrentHashMap<>();
    private static final Map<Way, Integer> FATES = new ConcurrentHashMap<>();

    /** Each request has a length of its own, since one may arrive after its test has ended. */
    private static final AtomicInteger LAST_LENGTH = new AtomicInteger(100);

    private static final Map<Integer, CompletableFuture<Boolean>> HANDLED = new ConcurrentHashMap<>();

    private static final PeerNetwork PLAIN = node(1);
    private static final PeerNetwork BARE = node(2);
    private static final FaultyNetwork DISTURBED = disturbed();

    private static PeerNetwork node(int id) {
        return new PeerNetwork(PeerConfig.defaults(id, "c", HOST, 0, 0), node -> Optional.ofNullable(BOOK.get(node)));
    }

    private static FaultyNetwork disturbed() {
        return new FaultyNetwork(2, BARE, (from, to) -> FATES.getOrDefault(new Way(from, to), 0));
    }

    private static CompletableFuture<Boolean> handled(int length) {
        return HANDLED.computeIfAbsent(length, _ -> new CompletableFuture<>());
    }

    @BeforeAll
    static void open() throws IOException {
        for (Network net : List.of(PLAIN, DISTURBED)) {
            for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH, FaultyNetwork.LAB)) {
                net.serve(call, (_, request) -> {
                    handled(request.length).complete(true);
                    return CompletableFuture.completedFuture(request);
                });
            }
        }
        PLAIN.open();
        BARE.open();
        BOOK.put(1, PLAIN.address());
        BOOK.put(2, BARE.address());
    }

    @AfterAll
    static void close() {
        DISTURBED.close();
        BARE.close();
        PLAIN.close();
    }

    @BeforeEach
    void heal() {
        FATES.clear();
    }

    private static int ask(Network net, int to, Network.Call call, int timeoutMs) throws Exception {
        return net.call(to, call, new byte[7], timeoutMs).get(60, TimeUnit.SECONDS).length;
    }

    /** Returns whether the request was carried out by then. */
    private static boolean assertSilent(Network net, int to, Network.Call call) throws Exception {
        int length = LAST_LENGTH.incrementAndGet();
        long began = System.nanoTime();
        try {
            net.call(to, call, new byte[length], SHORT_MS).get(60, TimeUnit.SECONDS);
            throw new AssertionError("there was an answer to " + call);
        } catch (ExecutionException e) {
            assertThat(Objects.requireNonNull(e.getCause()), instanceOf(Network.NoResponse.class));
        }
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        assertThat("silent, not refused", tookMs, greaterThanOrEqualTo(SHORT_MS - 20L));
        return handled(length).isDone();
    }

    @Test
    void anIsolatedNodeLooksSilentFromBothSidesAndStillTakesOrdersOfTheLab() throws Exception {
        for (Network.Call call : BOTH_PORTS) {
            assertThat(ask(PLAIN, 2, call, 60_000), is(7));
            assertThat(ask(DISTURBED, 1, call, 60_000), is(7));
        }
        FATES.put(new Way(1, 2), MessageFaults.LOST);
        FATES.put(new Way(2, 1), MessageFaults.LOST);
        for (Network.Call call : BOTH_PORTS) {
            assertThat("it arrived", assertSilent(PLAIN, 2, call), is(false));
            assertThat("it arrived", assertSilent(DISTURBED, 1, call), is(false));
        }
        assertThat(ask(PLAIN, 2, FaultyNetwork.LAB, 60_000), is(7));
        assertThat(ask(DISTURBED, 1, FaultyNetwork.LAB, 60_000), is(7));
        FATES.clear();
        for (Network.Call call : BOTH_PORTS) {
            assertThat(ask(PLAIN, 2, call, 60_000), is(7));
            assertThat(ask(DISTURBED, 1, call, 60_000), is(7));
        }
    }

    @Test
    void whereOnlyAnswersAreLostTheRequestIsCarriedOut() throws Exception {
        FATES.put(new Way(2, 1), MessageFaults.LOST);
        for (Network.Call call : BOTH_PORTS) {
            assertSilent(PLAIN, 2, call);
            int length = LAST_LENGTH.incrementAndGet();
            CompletableFuture<byte[]> unanswered = PLAIN.call(2, call, new byte[length], 120_000);
            assertThat(handled(length).get(60, TimeUnit.SECONDS), is(true));
            assertThat(unanswered.isDone(), is(false));
        }
        assertThat("the request itself was lost", assertSilent(DISTURBED, 1, Network.Call.COMMAND), is(false));
    }

    @Test
    void callsThatWaitInVainEndWhenTheFaultIsOver() throws Exception {
        FATES.put(new Way(2, 1), MessageFaults.LOST);
        FATES.put(new Way(1, 2), MessageFaults.LOST);
        for (Network.Call call : BOTH_PORTS) {
            List<CompletableFuture<byte[]>> lost =
                    List.of(PLAIN.call(2, call, new byte[1], 120_000), DISTURBED.call(1, call, new byte[1], 120_000));
            DISTURBED.onFaultEnded();
            assertThat("the fault is still at work", lost.get(1).isDone(), is(false));
            // the request of the other node is on its way still
            ask(PLAIN, 2, FaultyNetwork.LAB, 60_000);
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            FATES.clear();
            while (!lost.stream().allMatch(CompletableFuture::isDone) && System.nanoTime() < deadline) {
                DISTURBED.onFaultEnded();
                LockSupport.parkNanos(1_000_000);
            }
            assertThat(lost.getLast().isCompletedExceptionally(), is(true));
            assertThat("answered, or told at once", lost.getFirst().isDone(), is(true));
            FATES.put(new Way(2, 1), MessageFaults.LOST);
            FATES.put(new Way(1, 2), MessageFaults.LOST);
        }
    }

    @Test
    void messagesComeLater() throws Exception {
        FATES.put(new Way(2, 1), 150);
        FATES.put(new Way(1, 2), 150);
        for (Network net : List.of(PLAIN, DISTURBED)) {
            long began = System.nanoTime();
            assertThat(ask(net, net == PLAIN ? 2 : 1, Network.Call.COMMAND, 60_000), is(7));
            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began), greaterThanOrEqualTo(300L));
        }
    }

    @Test
    void whatWaitsEndsWhenTheNodeCloses() {
        FATES.put(new Way(2, 1), MessageFaults.LOST);
        FaultyNetwork closing = disturbed();
        CompletableFuture<byte[]> lost = closing.call(1, Network.Call.COMMAND, new byte[1], 100_000);
        closing.close();
        assertThat(lost.isCompletedExceptionally(), is(true));
        assertThat(closing.call(1, Network.Call.COMMAND, new byte[1], 1_000).isCompletedExceptionally(), is(true));
    }
}
