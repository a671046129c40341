package io.jofka.node.peer;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import io.jofka.node.sim.SimulatedClock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerNetworkTest {
    private static final Network.Call WAITING = new Network.Call("WAITING", Network.Lane.WAITING);
    private static final String HOST = InetAddress.getLoopbackAddress().getHostAddress();
    private static final int TIMEOUT_MS = 120_000;

    /** The answer that a test releases itself. */
    private final CompletableFuture<byte[]> held = new CompletableFuture<>();

    /** A permit for each call that waits for {@link #held}. */
    private final Semaphore holding = new Semaphore(0);

    /** Stands still, so that no connection is given up because the machine is slow. */
    private final SimulatedClock clock = new SimulatedClock();

    private final Map<Integer, PeerAddress> book = new HashMap<>();
    private final List<PeerNetwork> opened = new ArrayList<>();

    @AfterEach
    void close() {
        held.complete(new byte[0]);
        opened.forEach(PeerNetwork::close);
    }

    private PeerNetwork node(int id, String cluster, int port, int bulkPort, int maxServing) throws IOException {
        return node(id, cluster, port, bulkPort, maxServing, 4_096);
    }

    private PeerNetwork node(int id, String cluster, int port, int bulkPort, int maxServing, int maxAsking)
            throws IOException {
        PeerConfig base = PeerConfig.defaults(id, cluster, HOST, port, bulkPort);
        PeerNetwork net = new PeerNetwork(
                new PeerConfig(
                        id,
                        cluster,
                        HOST,
                        port,
                        bulkPort,
                        base.maxControlBytes(),
                        base.maxBulkBytes(),
                        maxServing,
                        base.maxServingBytes(),
                        maxAsking,
                        4),
                node -> Optional.ofNullable(book.get(node)),
                Optional.empty(),
                clock,
                MemoryBudget.ofHeap());
        opened.add(net);
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH, WAITING)) {
            net.serve(call, (from, bytes) -> response(from, bytes));
        }
        net.open();
        book.put(id, net.address());
        return net;
    }

    private CompletableFuture<byte[]> response(int from, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return switch (text.length() > 20 ? "" : text) {
            case "throw" -> throw new IllegalArgumentException("thrown");
            case "fail" -> CompletableFuture.failedFuture(new IllegalStateException("failed"));
            case "never" -> new CompletableFuture<>();
            case "held" -> {
                holding.release();
                yield held;
            }
            case "huge" -> CompletableFuture.completedFuture(new byte[80 << 20]);
            case "large" -> CompletableFuture.completedFuture(new byte[20 << 20]);
            default -> CompletableFuture.completedFuture((from + ":" + bytes.length).getBytes(StandardCharsets.UTF_8));
        };
    }

    private static String ask(PeerNetwork net, int to, Network.Call call, byte[] body) throws Exception {
        return new String(net.call(to, call, body, TIMEOUT_MS).get(60, TimeUnit.SECONDS), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Throwable failure(CompletableFuture<byte[]> call) throws Exception {
        try {
            call.get(60, TimeUnit.SECONDS);
            throw new AssertionError("there was an answer");
        } catch (ExecutionException e) {
            return java.util.Objects.requireNonNull(e.getCause());
        }
    }

    @Test
    void bothKindsAreAnsweredAlsoWithMegabytes() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        node(2, "c", 0, 0, 10);
        assertThat(ask(one, 2, Network.Call.COMMAND, bytes("hello")), is("1:5"));
        assertThat(ask(one, 2, Network.Call.FETCH, new byte[20 << 20]), is("1:" + (20 << 20)));
        assertThat(ask(one, 2, Network.Call.COMMAND, new byte[8 << 20]), is("1:" + (8 << 20)));
        assertThat(
                one.call(2, Network.Call.FETCH, bytes("large"), TIMEOUT_MS).get(60, TimeUnit.SECONDS).length,
                is(20 << 20));
        assertThat(
                one.call(2, Network.Call.COMMAND, bytes("large"), TIMEOUT_MS).get(60, TimeUnit.SECONDS).length,
                is(20 << 20));
    }

    @Test
    void whatFailsIsToldApart() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        PeerNetwork two = node(2, "c", 0, 0, 10);
        PeerNetwork stranger = node(3, "other", 0, 0, 10);
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
            assertThat(failure(one.call(2, call, bytes("throw"), TIMEOUT_MS)), instanceOf(Network.Rejected.class));
            assertThat(failure(one.call(2, call, bytes("fail"), TIMEOUT_MS)), instanceOf(Network.Rejected.class));
            assertThat(
                    String.valueOf(failure(stranger.call(2, call, bytes("x"), TIMEOUT_MS))
                            .getMessage()),
                    containsString("belongs to cluster c, not to other"));
            long began = System.nanoTime();
            assertThat(failure(one.call(2, call, bytes("never"), 300)), instanceOf(Network.NoResponse.class));
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            assertThat(tookMs, greaterThan(250L));
        }
        assertThat(
                failure(one.call(2, Network.Call.HEARTBEAT, bytes("x"), TIMEOUT_MS)),
                instanceOf(Network.Rejected.class));
        assertThat(
                failure(one.call(9, Network.Call.FETCH, bytes("x"), TIMEOUT_MS)),
                instanceOf(Network.Unreachable.class));
        PeerAddress address = two.address();
        book.put(4, address);
        assertThat(
                String.valueOf(failure(one.call(4, Network.Call.FETCH, bytes("x"), TIMEOUT_MS))
                        .getMessage()),
                containsString("this is node 2, not node 4"));
        two.close();
        assertThat(
                failure(one.call(2, Network.Call.FETCH, bytes("x"), TIMEOUT_MS)), instanceOf(Network.NetFailure.class));
        // bound, so that nobody listens there
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(HOST, 0));
            book.put(5, new PeerAddress(HOST, reserved.getLocalPort(), reserved.getLocalPort()));
            assertThat(
                    failure(one.call(5, Network.Call.FETCH, bytes("x"), TIMEOUT_MS)),
                    instanceOf(Network.Unreachable.class));
        }
    }

    @Test
    void aNodeThatComesBackIsReached() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        PeerNetwork two = node(2, "c", 0, 0, 10);
        PeerAddress address = two.address();
        List<Network.Call> kinds = List.of(Network.Call.COMMAND, Network.Call.FETCH);
        for (Network.Call call : kinds) {
            assertThat(ask(one, 2, call, bytes("x")), is("1:1"));
        }
        two.close();
        for (int i = 0; i < 50; i++) {
            for (Network.Call call : kinds) {
                assertThat(failure(one.call(2, call, bytes("x"), 500)), instanceOf(Network.NetFailure.class));
            }
        }
        node(2, "c", address.port(), address.bulkPort(), 10);
        for (Network.Call call : kinds) {
            assertThat(awaitResponse(one, call), is("1:1"));
        }
    }

    /** The library's own pauses grow, so that it needs more than ten minutes for this many attempts. */
    @Test
    void aNodeThatIsGoneIsTriedTenTimesASecond() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        try (ServerSocket failing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            book.put(2, new PeerAddress(HOST, failing.getLocalPort(), failing.getLocalPort()));
            failing.setSoTimeout(10);
            for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
                long began = System.nanoTime();
                int attempts = 0;
                while (attempts < 15 && System.nanoTime() - began < TimeUnit.SECONDS.toNanos(60)) {
                    clock.advanceMs(100);
                    var _ = one.call(2, call, bytes("x"), TIMEOUT_MS);
                    try {
                        failing.accept().close();
                        attempts++;
                    } catch (SocketTimeoutException e) {
                        // no new connection yet
                    }
                }
                assertThat("connections for " + call, attempts, is(15));
            }
        }
    }

    private String awaitResponse(PeerNetwork net, Network.Call call) throws Exception {
        long began = System.nanoTime();
        while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(60)) {
            try {
                return ask(net, 2, call, bytes("x"));
            } catch (ExecutionException e) {
                clock.advanceMs(100);
                java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
            }
        }
        throw new AssertionError("no answer within a minute");
    }

    @Test
    void callsWhoseTimeIsOverDoNotDisturbOthersOnTheConnection() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 512);
        node(2, "c", 0, 0, 512);
        assertThat(ask(one, 2, Network.Call.COMMAND, bytes("x")), is("1:1"));
        CompletableFuture<byte[]> slow = one.call(2, Network.Call.COMMAND, bytes("held"), TIMEOUT_MS);
        List<CompletableFuture<byte[]>> over = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            over.add(one.call(2, Network.Call.COMMAND, bytes("never"), 100 + i));
        }
        for (CompletableFuture<byte[]> call : over) {
            assertThat(failure(call), instanceOf(Network.NoResponse.class));
        }
        assertThat("answers while the slow one waits", ask(one, 2, Network.Call.COMMAND, bytes("x")), is("1:1"));
        assertThat("the slow one still waits", slow.isDone(), is(false));
        held.complete(bytes("slow"));
        assertThat(new String(slow.get(60, TimeUnit.SECONDS), StandardCharsets.UTF_8), is("slow"));
    }

    @Test
    void answersOfOtherThreadsLeaveNothingBehind(@TempDir Path directory) throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 512);
        node(2, "c", 0, 0, 512);
        List<CompletableFuture<byte[]>> calls = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            calls.add(one.call(2, Network.Call.COMMAND, bytes("held"), TIMEOUT_MS));
        }
        assertThat(holding.tryAcquire(50, 60, TimeUnit.SECONDS), is(true));
        held.complete(bytes("slow"));
        for (CompletableFuture<byte[]> call : calls) {
            assertThat(new String(call.get(60, TimeUnit.SECONDS), StandardCharsets.UTF_8), is("slow"));
        }
        long began = System.nanoTime();
        long left = Long.MAX_VALUE;
        for (int look = 0; left > 0 && System.nanoTime() - began < TimeUnit.SECONDS.toNanos(60); look++) {
            left = streamThreads(directory.resolve("threads-" + look));
        }
        assertThat("threads of calls that were answered", left, is(0L));
    }

    /** Virtual threads are in no list but this. */
    private static long streamThreads(Path dump) throws IOException {
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        try (Stream<String> lines = Files.lines(dump)) {
            return lines.filter(line -> line.contains("Http2ServerStream.run(")).count();
        }
    }

    /** The kernel accepts connections for a socket that nobody reads from: as a node that is halted, or cut off. */
    @Test
    void aSilentConnectionIsGivenUpAndMadeAnew() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(100);
            book.put(2, new PeerAddress(HOST, silent.getLocalPort(), silent.getLocalPort()));
            List<Socket> accepted = new ArrayList<>();
            long began = System.nanoTime();
            while (accepted.size() < 2 && System.nanoTime() - began < TimeUnit.SECONDS.toNanos(60)) {
                assertThat(
                        failure(one.call(2, Network.Call.COMMAND, bytes("x"), 50)),
                        instanceOf(Network.NetFailure.class));
                clock.advanceMs(300);
                try {
                    accepted.add(silent.accept());
                } catch (SocketTimeoutException e) {
                    // no new connection yet
                }
            }
            assertThat("connections that were made", accepted.size(), is(2));
            for (Socket socket : accepted) {
                socket.close();
            }
        }
    }

    @Test
    void aNodeThatMovesIsFoundAtItsNewAddress() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        node(2, "c", 0, 0, 10);
        CompletableFuture<byte[]> waiting = one.call(2, Network.Call.COMMAND, bytes("held"), TIMEOUT_MS);
        PeerNetwork moved = node(2, "c", 0, 0, 10);
        assertThat(ask(one, 2, Network.Call.COMMAND, bytes("x")), is("1:1"));
        moved.close();
        assertThat(failure(one.call(2, Network.Call.COMMAND, bytes("x"), 500)), instanceOf(Network.NetFailure.class));
        held.complete(bytes("slow"));
        assertThat(
                "what was asked before",
                new String(waiting.get(60, TimeUnit.SECONDS), StandardCharsets.UTF_8),
                is("slow"));
    }

    @Test
    void aNodeThatMovesWhileItIsBeingConnectedToAnswersWhatItWasAsked() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        PeerAddress before = node(2, "c", 0, 0, 10).address();
        PeerAddress after = node(2, "c", 0, 0, 10).address();
        for (int i = 0; i < 50; i++) {
            book.put(2, before);
            CompletableFuture<byte[]> asked = one.call(2, Network.Call.COMMAND, bytes("x"), TIMEOUT_MS);
            book.put(2, after);
            assertThat(ask(one, 2, Network.Call.COMMAND, bytes("x")), is("1:1"));
            assertThat(new String(asked.get(60, TimeUnit.SECONDS), StandardCharsets.UTF_8), is("1:1"));
        }
    }

    @Test
    void whatIsTooLargeIsRefusedBeforeAndUnknownAfter() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        node(2, "c", 0, 0, 10);
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
            assertThat(failure(one.call(2, call, bytes("huge"), TIMEOUT_MS)), instanceOf(Network.NoResponse.class));
            assertThat(failure(one.call(2, call, new byte[80 << 20], TIMEOUT_MS)), instanceOf(Network.Rejected.class));
            assertThat(ask(one, 2, call, bytes("x")), is("1:1"));
        }
    }

    @Test
    void anOpenThatFailsFreesBothPorts() throws Exception {
        PeerNetwork two = node(2, "c", 0, 0, 10);
        int taken = two.address().bulkPort();
        int free;
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = probe.getLocalPort();
        }
        PeerNetwork three = new PeerNetwork(PeerConfig.defaults(3, "c", HOST, free, taken), _ -> Optional.empty());
        opened.add(three);
        assertThat(
                String.valueOf(assertThrows(IOException.class, three::open).getMessage()),
                containsString("cannot listen on internal port " + taken));
        PeerAddress address = node(4, "c", free, 0, 10).address();
        assertThat(address.port(), is(free));
    }

    @Test
    void connectionsBeyondTheLimitOfTheBulkPortAreClosed() throws Exception {
        PeerNetwork two = node(2, "c", 0, 0, 10);
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                sockets.add(new Socket(HOST, two.address().bulkPort()));
                assertThat(
                        "the server greets", sockets.getLast().getInputStream().read(), is(0));
            }
            try (Socket fifth = new Socket(HOST, two.address().bulkPort())) {
                fifth.setSoTimeout(60_000);
                assertThat(isClosedByTheOther(fifth), is(true));
            }
            sockets.removeFirst().close();
            PeerNetwork one = node(1, "c", 0, 0, 10);
            assertThat("there is room again", awaitResponse(one, Network.Call.FETCH), is("1:1"));
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static boolean isClosedByTheOther(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    @Test
    void oneNodeDoesNotTakeThePlaceOfAnother() {
        ServingLimits limits =
                new ServingLimits(2, 100, MemoryBudget.ofHeap().account(MemoryBudget.Part.PEER_REQUESTS));
        assertThat(limits.enter(1, Network.Call.FETCH, 10), is(Optional.empty()));
        assertThat(limits.enter(1, Network.Call.FETCH, 10), is(Optional.empty()));
        assertThat(limits.enter(1, Network.Call.FETCH, 10).orElse(""), containsString("too many calls of type FETCH"));
        assertThat(limits.enter(1, Network.Call.RAFT, 10), is(Optional.empty()));
        assertThat(limits.enter(2, Network.Call.FETCH, 10), is(Optional.empty()));
        assertThat(limits.enter(3, Network.Call.FETCH, 61).orElse(""), containsString("too many bytes"));
        assertThat(limits.servingBytes(), is(40L));
        limits.leave(1, Network.Call.FETCH, 10);
        assertThat(limits.enter(1, Network.Call.FETCH, 70), is(Optional.empty()));
        assertThat(limits.servingBytes(), is(100L));
    }

    @Test
    void moreThanMayBeServedIsRefused() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 2);
        node(2, "c", 0, 0, 2);
        List<CompletableFuture<byte[]>> served = List.of(
                one.call(2, Network.Call.FETCH, bytes("held"), TIMEOUT_MS),
                one.call(2, Network.Call.FETCH, bytes("held"), TIMEOUT_MS));
        assertThat(holding.tryAcquire(2, 60, TimeUnit.SECONDS), is(true));
        for (int i = 0; i < 3; i++) {
            assertThat(
                    failure(one.call(2, Network.Call.FETCH, bytes("x"), TIMEOUT_MS)),
                    instanceOf(Network.Rejected.class));
        }
        held.complete(bytes("ok"));
        for (CompletableFuture<byte[]> call : served) {
            assertThat(call.get(60, TimeUnit.SECONDS), is(bytes("ok")));
        }
    }

    @Test
    void garbageHarmsNobodyElse() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10);
        PeerNetwork two = node(2, "c", 0, 0, 10);
        byte[] preface = bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        for (int port : new int[] {two.address().port(), two.address().bulkPort()}) {
            for (byte[] junk : new byte[][] {
                bytes("GET / HTTP/1.1\r\nHost: x\r\n\r\n"), new byte[1 << 16], preface, {(byte) 0xff, 1, 2}
            }) {
                try (Socket socket = new Socket(HOST, port)) {
                    socket.getOutputStream().write(junk);
                    socket.getOutputStream().flush();
                } catch (IOException e) {
                    // the server may close while we write
                }
            }
        }
        assertThat(ask(one, 2, Network.Call.COMMAND, bytes("hello")), is("1:5"));
        assertThat(ask(one, 2, Network.Call.FETCH, bytes("hello")), is("1:5"));
    }

    @Test
    void membersThatWaitRefuseNoOtherKindOfCall() throws Exception {
        PeerNetwork one = node(1, "c", 0, 0, 10, 20);
        node(2, "c", 0, 0, 10, 20);
        for (int i = 0; i < 20; i++) {
            var _ = one.call(2, WAITING, bytes("held"), TIMEOUT_MS);
        }
        assertThat(failure(one.call(2, WAITING, bytes("x"), TIMEOUT_MS)), instanceOf(Network.Unreachable.class));
        assertThat(ask(one, 2, Network.Call.COMMAND, bytes("hello")), is("1:5"));
        assertThat(ask(one, 2, Network.Call.FETCH, bytes("hello")), is("1:5"));
    }
}
