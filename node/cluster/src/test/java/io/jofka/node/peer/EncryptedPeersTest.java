package io.jofka.node.peer;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import io.jofka.node.common.SystemClock;
import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.CertificateIssuer.Issued;
import io.jofka.node.tls.NodeKeys;
import io.jofka.node.tls.PeerTls;
import io.jofka.node.tls.ReloadableKeys;
import io.jofka.node.tls.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes with certificates, and others that want to be taken for nodes. */
@Tag("slow")
final class EncryptedPeersTest {
    private static final String HOST = "127.0.0.1";
    private static final Issued FOREIGN = TestKeys.authority("Foreign CA");

    private final Map<Integer, PeerAddress> book = new HashMap<>();
    private final List<PeerNetwork> opened = new ArrayList<>();

    @AfterEach
    void close() {
        opened.forEach(PeerNetwork::close);
    }

    private static ReloadableKeys keys(Issued authority, String uri) throws BadKeys {
        Issued own = TestKeys.issue(authority, uri);
        return new ReloadableKeys(
                new NodeKeys(own.key(), List.of(own.certificate()), List.of(authority.certificate())));
    }

    private static Optional<PeerTls> tls(Issued authority, String cluster) throws BadKeys {
        return Optional.of(new PeerTls(keys(authority, "jofka://" + cluster + "/node/1"), cluster, true));
    }

    private PeerNetwork node(int id, Optional<PeerTls> tls) throws IOException {
        PeerNetwork net = new PeerNetwork(
                PeerConfig.defaults(id, "c", HOST, 0, 0),
                node -> Optional.ofNullable(book.get(node)),
                tls,
                new SystemClock(),
                MemoryBudget.ofHeap());
        opened.add(net);
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
            net.serve(
                    call,
                    (from, bytes) -> CompletableFuture.completedFuture(
                            (from + ":" + bytes.length).getBytes(StandardCharsets.UTF_8)));
        }
        net.open();
        book.put(id, net.address());
        return net;
    }

    private static String call(PeerNetwork from, int to, Network.Call call, int bytes) throws Exception {
        // without the optimizing compiler, encryption takes seconds for the largest calls
        int timeoutMs = 10_000 + bytes / 100;
        return new String(
                from.call(to, call, new byte[bytes], timeoutMs).get(2L * timeoutMs, TimeUnit.MILLISECONDS),
                StandardCharsets.UTF_8);
    }

    @Test
    void nodesOfAClusterReachEachOtherOnBothPorts() throws Exception {
        PeerNetwork one = node(1, tls(TestKeys.AUTHORITY, "c"));
        PeerNetwork two = node(2, tls(TestKeys.AUTHORITY, "c"));

        assertThat(call(one, 2, Network.Call.COMMAND, 5_000_000), is("1:5000000"));
        assertThat(call(two, 1, Network.Call.FETCH, 20_000_000), is("2:20000000"));
    }

    /** While a cluster changes to TLS, each node meets others that do not use it yet and others that use nothing else. */
    @Test
    void aNodeForWhichTlsIsOptionalReachesAllAndIsReachedByAll() throws Exception {
        Optional<PeerTls> optional = Optional.of(new PeerTls(keys(TestKeys.AUTHORITY, "jofka://c/node/1"), "c", false));
        PeerNetwork changing = node(1, optional);
        node(2, optional);
        List<PeerNetwork> others = List.of(node(3, Optional.empty()), node(4, tls(TestKeys.AUTHORITY, "c")));
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
            for (PeerNetwork other : others) {
                assertThat(call(other, 1, call, 100_000), containsString(":100000"));
            }
            for (int other = 2; other <= 4; other++) {
                int to = other;
                assertThat(eventually(() -> call(changing, to, call, 100_000)), is("1:100000"));
            }
        }
        assertRejected(node(5, tls(FOREIGN, "c")), 1, Network.Call.COMMAND);
    }

    /** The first calls may fail until the node has found out how the other one connects. */
    private static String eventually(Callable<String> call) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (true) {
            try {
                return call.call();
            } catch (ExecutionException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    @Test
    void onlyNodesOfTheClusterCanMakeAnyCall() throws Exception {
        PeerNetwork one = node(1, tls(TestKeys.AUTHORITY, "c"));
        PeerNetwork own = node(5, tls(TestKeys.AUTHORITY, "c"));
        List<PeerNetwork> others = List.of(
                node(2, tls(FOREIGN, "c")), node(3, tls(TestKeys.AUTHORITY, "another")), node(4, Optional.empty()));
        for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
            assertThat(call(own, 1, call, 1), is("5:1"));
            for (PeerNetwork other : others) {
                assertRejected(other, 1, call);
            }
        }
        for (int other = 2; other <= 4; other++) {
            assertRejected(one, other, Network.Call.COMMAND);
        }
    }

    @Test
    void aFailedHandshakeNamesItsCause() throws Exception {
        PeerNetwork one = node(1, tls(TestKeys.AUTHORITY, "c"));
        node(2, tls(FOREIGN, "c"));
        node(3, tls(TestKeys.AUTHORITY, "another"));
        node(4, Optional.empty());
        Map<Integer, String> causes =
                Map.of(2, "from another certificate authority", 3, "does not name a node", 4, "has no TLS");

        causes.forEach((other, cause) -> assertThat(
                assertThrows(ExecutionException.class, () -> call(one, other, Network.Call.COMMAND, 1))
                        .getMessage(),
                containsString(cause)));
        PeerNetwork plain = node(5, Optional.empty());
        assertThat(
                assertThrows(ExecutionException.class, () -> call(plain, 1, Network.Call.COMMAND, 1))
                        .getMessage(),
                containsString("it requires TLS"));
    }

    private static void assertRejected(PeerNetwork from, int to, Network.Call call) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> call(from, to, call, 1));
        assertThat(call + " to " + to, failure.getCause(), instanceOf(Network.NetFailure.class));
    }

    @Test
    void aCertificateThatNamesNoNodeOfTheClusterIsNoticedAtTheStart() throws Exception {
        ReloadableKeys foreign = keys(TestKeys.AUTHORITY, "jofka://another/node/1");
        BadKeys failure = assertThrows(BadKeys.class, () -> new PeerTls(foreign, "c", true));
        assertThat(failure.getMessage(), containsString("--cluster c"));
    }

    /** Otherwise, the node would lose all others as soon as the files in its folder are replaced by wrong ones. */
    @Test
    void aCertificateForAnotherClusterReplacesNone() throws Exception {
        ReloadableKeys own = keys(TestKeys.AUTHORITY, "jofka://c/node/1");
        NodeKeys before = own.keys();
        PeerTls tls = new PeerTls(own, "c", true);
        NodeKeys foreign = keys(TestKeys.AUTHORITY, "jofka://another/node/1").keys();
        NodeKeys alone = new NodeKeys(before.key(), before.chain(), List.of());

        assertThat(assertThrows(BadKeys.class, () -> own.replace(foreign)).getMessage(), containsString("--cluster c"));
        assertThat(assertThrows(BadKeys.class, () -> own.replace(alone)).getMessage(), containsString("ca.crt"));
        assertThat(own.keys(), is(before));
        int seconds = tls.server().getServerSessionContext().getSessionTimeout();
        assertThat("a removed authority counts soon", seconds, lessThanOrEqualTo(300));
    }
}
