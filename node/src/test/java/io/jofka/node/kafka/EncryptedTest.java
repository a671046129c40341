package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.records.kafka.PlainData;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.tls.TestKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A listener with TLS behaves as one without. */
final class EncryptedTest {
    private WholeKafkaNode node;

    private static WholeKafkaNode node(int frameMs) throws IOException {
        return new WholeKafkaNode(
                TestNode.limits(limits -> limits.put("frameMs", frameMs)),
                List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, ListenerProtocol.SSL)));
    }

    @BeforeEach
    void open() throws IOException {
        node = node(30_000);
        node.cluster.add("t", 1, Map.of());
    }

    @AfterEach
    void close() throws IOException {
        node.close();
        assertThat("slices left open", node.log.openSlices.get(), is(0));
        assertThat("memory left lent", node.lentBytes(), is(0.0));
    }

    private Wire connect(String protocol) throws IOException {
        return new Wire(node.port(), TestKeys.NODE.socket(protocol));
    }

    private int fetchedBytes(Wire wire, int correlationId) throws IOException {
        return wire.receive(FetchResponseData.class, ApiKeys.FETCH, 12, correlationId)
                .responses()
                .getFirst()
                .partitions()
                .getFirst()
                .records()
                .sizeInBytes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void recordsOfAnySizePassBothWays(String protocol) throws IOException {
        int sent = 0;
        try (Wire wire = connect(protocol)) {
            for (int size : new int[] {1, 5_000, 20_000, 5 << 20}) {
                wire.call(ApiKeys.PRODUCE, 9, PlainData.produce(node.cluster, "t", 0, 1, PlainData.bytes(size)));
                sent += size;
            }
            ByteArrayOutputStream burst = new ByteArrayOutputStream();
            for (int i = 0; i < 5; i++) {
                burst.writeBytes(Wire.frame(ApiKeys.FETCH, 12, i, PlainData.fetch(node.cluster, "t", 0, 0, 0)));
            }
            wire.send(burst.toByteArray());
            int first = fetchedBytes(wire, 0);
            assertThat(first >= sent, is(true));
            for (int i = 1; i < 5; i++) {
                assertThat(fetchedBytes(wire, i), is(first));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void stopAnswersWhatIsBeingServed(String protocol) throws Exception {
        node.log.holdProduces = true;
        try (Wire producer = connect(protocol)) {
            producer.send(ApiKeys.PRODUCE, 9, 1, PlainData.produce(node.cluster, "t", 0, -1, PlainData.records("x")));
            TestNode.await("the produce", () -> node.log.held.size() == 1);
            Thread stopper = Thread.ofVirtual().start(() -> {
                try {
                    node.listener.stop(20_000);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            node.log.held.forEach(Runnable::run);
            producer.receive(ApiKeys.PRODUCE, 9, 1);
            assertThat(producer.closedByServer(), is(true));
            stopper.join();
        }
    }

    @Test
    void keysMayChangeButNoNewHandshakeIsMade() throws IOException {
        try (Wire modern = connect("TLSv1.3");
                Wire older = connect("TLSv1.2")) {
            for (int i = 0; i < 3; i++) {
                modern.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
                modern.renewKeys();
            }
            modern.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
            older.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
            assertThrows(IOException.class, () -> {
                older.renewKeys();
                older.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
            });
            assertThat(node.counter("jofka.kafka.protocol.violations"), is(1.0));
        }
    }

    @Test
    void aClientThatStopsInItsHandshakeIsCutOff() throws IOException {
        try (WholeKafkaNode impatient = node(500);
                Wire silent = new Wire(impatient.port())) {
            silent.send(new byte[] {0x16, 3, 1, 2, 0});
            assertThat(silent.closedByServer(), is(true));
            assertThat(impatient.counter("jofka.kafka.connections.timed.out"), is(1.0));
        }
    }

    /** While a cluster changes to TLS and users, each client may have changed or not. */
    @Test
    void aListenerThatOnlyObservesServesClientsWithAndWithoutTlsAndLogin() throws IOException {
        try (WholeKafkaNode changing = new WholeKafkaNode(
                KafkaLimits.defaults(),
                List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, ListenerProtocol.SSL)),
                Enforcement.OBSERVE)) {
            for (boolean encrypted : List.of(false, true)) {
                Socket socket = encrypted ? TestKeys.NODE.socket("TLSv1.3") : new Socket();
                try (Wire wire = new Wire(changing.port(), socket)) {
                    wire.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
                    SaslHandshakeResponseData offered = wire.call(
                            SaslHandshakeResponseData.class,
                            ApiKeys.SASL_HANDSHAKE,
                            1,
                            new SaslHandshakeRequestData().setMechanism("SCRAM-SHA-256"));
                    assertThat(offered.mechanisms().contains("PLAIN"), is(encrypted));
                    wire.call(ApiKeys.DESCRIBE_CLUSTER, 0, Samples.defaults(ApiKeys.DESCRIBE_CLUSTER));
                }
            }
        }
    }

    @Test
    void plainTextIsRecognised() throws IOException {
        try (Wire plain = new Wire(node.port())) {
            plain.send(Wire.frame(ApiKeys.API_VERSIONS, 3, 1, Samples.defaults(ApiKeys.API_VERSIONS)));
            assertThat(plain.closedByServer(), is(true));
        }
        assertThat(node.counter("jofka.kafka.protocol.violations"), is(1.0));
        ByteBuffer kafka = ByteBuffer.wrap(new byte[] {0, 0, 0, 30});
        assertThat(ProtocolSniffer.describePlain(kafka), containsString("requires TLS"));
        ByteBuffer http = ByteBuffer.wrap("GET / HTTP/1.1".getBytes(StandardCharsets.UTF_8));
        assertThat(ProtocolSniffer.describePlain(http), containsString("received HTTP"));
    }

    @Test
    void aClientThatDoesNotTrustTheNodeEndsOnlyItsOwnConnection() throws IOException {
        var stranger = TestKeys.authority("Other CA");
        Socket distrusting = new TestKeys(TestKeys.issue(stranger, 0, 1), stranger).socket("TLSv1.3");
        try (Wire wire = new Wire(node.port(), distrusting);
                Wire other = connect("TLSv1.3")) {
            assertThrows(SSLException.class, () -> wire.send(new byte[1]));
            other.call(ApiKeys.API_VERSIONS, 3, Samples.defaults(ApiKeys.API_VERSIONS));
        }
    }
}
