package io.jofka.node.kafka;

import static java.util.Objects.requireNonNull;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.records.kafka.PlainData;
import io.jofka.node.tls.TestKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's own client and raw requests log in at a listener with SASL. */
final class SaslTest {
    private static final String OTHER = "kafka-open";

    private WholeKafkaNode node;

    @BeforeEach
    void start() throws IOException {
        node = new WholeKafkaNode(
                KafkaLimits.defaults(),
                List.of(
                        new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, ListenerProtocol.SASL_PLAINTEXT),
                        new BindAddress(OTHER, "127.0.0.1", 0)));
        node.users.set("ann", "secret, =ä");
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private Admin client(String mechanism, String user, String password) throws IOException {
        String module = "org.apache.kafka.common.security."
                + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        return Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + node.port(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                module + " required username=\"" + user + "\" password=\"" + password + "\";",
                "default.api.timeout.ms",
                "10000",
                "request.timeout.ms",
                "10000"));
    }

    private static Throwable failure(ThrowingCall call) {
        return requireNonNull(assertThrows(ExecutionException.class, call::run).getCause());
    }

    @FunctionalInterface
    private interface ThrowingCall {
        void run() throws Exception;
    }

    @ParameterizedTest
    @CsvSource({"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aUserLogsInWithThePasswordAndWithNoOther(String mechanism) throws Exception {
        try (Admin admin = client(mechanism, "ann", "secret, =ä")) {
            assertThat(admin.describeCluster().nodes().get(), hasSize(1));
        }
        try (Admin admin = client(mechanism, "ann", "wrong")) {
            assertThat(
                    failure(() -> admin.describeCluster().nodes().get()),
                    instanceOf(SaslAuthenticationException.class));
        }
    }

    @Test
    void passwordsAreNotAcceptedWithoutEncryption() throws Exception {
        try (Admin admin = client("PLAIN", "ann", "secret, =ä")) {
            assertThat(
                    String.valueOf(failure(() -> admin.describeCluster().nodes().get())),
                    containsString("SCRAM-SHA-256, SCRAM-SHA-512"));
        }
    }

    @Test
    void aNewPasswordEndsConnections() throws Exception {
        try (Wire wire = node.connect()) {
            login(wire);
            assertThat(describe(wire).errorCode(), is(Errors.NONE.code()));

            node.users.set("ann", "another one");

            assertThat(wire.closedByServer(), is(true));
        }
    }

    private static DescribeClusterResponseData describe(Wire wire) throws IOException {
        return wire.call(
                DescribeClusterResponseData.class, ApiKeys.DESCRIBE_CLUSTER, 0, new DescribeClusterRequestData());
    }

    private static SaslHandshakeResponseData handshake(Wire wire, String mechanism) throws IOException {
        return wire.call(
                SaslHandshakeResponseData.class,
                ApiKeys.SASL_HANDSHAKE,
                1,
                new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    private static SaslAuthenticateResponseData token(Wire wire, String token) throws IOException {
        return wire.call(
                SaslAuthenticateResponseData.class,
                ApiKeys.SASL_AUTHENTICATE,
                2,
                new SaslAuthenticateRequestData().setAuthBytes(token.getBytes(StandardCharsets.UTF_8)));
    }

    private void login(Wire wire) throws IOException {
        assertThat(handshake(wire, "SCRAM-SHA-256").errorCode(), is(Errors.NONE.code()));
        ScramDialog dialog = new ScramDialog("ann", "secret, =ä");
        String challenge = new String(token(wire, dialog.first()).authBytes(), StandardCharsets.UTF_8);
        assertThat(token(wire, dialog.last(challenge)).errorCode(), is(Errors.NONE.code()));
    }

    @Test
    void nothingIsServedBeforeTheLoginButVersionsAndTheHandshake() throws IOException {
        try (Wire wire = node.connect()) {
            wire.call(ApiVersionsResponseData.class, ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData());
            assertThat(handshake(wire, "GSSAPI").errorCode(), is(Errors.UNSUPPORTED_SASL_MECHANISM.code()));
            wire.send(ApiKeys.DESCRIBE_CLUSTER, 0, 1, new DescribeClusterRequestData());
            assertThat(wire.closedByServer(), is(true));
        }
    }

    @Test
    void onlyWhoHasLoggedInMaySendLargeRequests() throws IOException {
        node.cluster.add("t", 1, Map.of());
        try (Wire stranger = node.connect()) {
            stranger.send(ByteBuffer.allocate(4).putInt(600_000).array());
            assertThat(stranger.closedByServer(), is(true));
        }
        try (Wire wire = node.connect()) {
            login(wire);
            wire.call(ApiKeys.PRODUCE, 9, PlainData.produce(node.cluster, "t", 0, 1, PlainData.bytes(20 << 20)));
        }
    }

    @Test
    void anotherUserCannotBeNamedBesideTheOwn() throws IOException {
        try (WholeKafkaNode encrypted = new WholeKafkaNode(
                        KafkaLimits.defaults(),
                        List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, ListenerProtocol.SASL_SSL)));
                Wire good = new Wire(encrypted.port(), TestKeys.NODE.socket("TLSv1.3"));
                Wire bad = new Wire(encrypted.port(), TestKeys.NODE.socket("TLSv1.3"))) {
            encrypted.users.set("ann", "secret");
            handshake(good, "PLAIN");
            assertThat(token(good, "ann\0ann\0secret").errorCode(), is(Errors.NONE.code()));
            handshake(bad, "PLAIN");
            assertThat(token(bad, "root\0ann\0secret").errorCode(), is(Errors.SASL_AUTHENTICATION_FAILED.code()));
        }
    }

    @Test
    void aFailedLoginEndsTheConnection() throws IOException {
        try (Wire wire = node.connect()) {
            handshake(wire, "SCRAM-SHA-256");
            assertThat(token(wire, "nonsense").errorCode(), is(Errors.SASL_AUTHENTICATION_FAILED.code()));
            assertThat(wire.closedByServer(), is(true));
        }
    }

    @Test
    void aListenerWithoutLoginSaysSo() throws IOException {
        try (Wire wire = new Wire(node.listener.ports().getOrDefault(OTHER, 0))) {
            assertThat(handshake(wire, "SCRAM-SHA-256").errorCode(), is(Errors.ILLEGAL_SASL_STATE.code()));
            assertThat(describe(wire).errorCode(), is(Errors.NONE.code()));
        }
    }

    /** As clients do that do not know SaslAuthenticate. */
    @Test
    void tokensMayComeWithoutRequests() throws IOException {
        try (Wire wire = node.connect()) {
            wire.call(
                    SaslHandshakeResponseData.class,
                    ApiKeys.SASL_HANDSHAKE,
                    0,
                    new SaslHandshakeRequestData().setMechanism("SCRAM-SHA-512"));
            ScramDialog dialog = new ScramDialog("ann", "secret, =ä", "SHA-512", "HmacSHA512");
            String challenge = bare(wire, dialog.first());
            assertThat(bare(wire, dialog.last(challenge)), containsString("v="));
            assertThat(describe(wire).errorCode(), is(Errors.NONE.code()));
        }
    }

    private static String bare(Wire wire, String token) throws IOException {
        byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
        wire.send(ByteBuffer.allocate(4 + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array());
        return StandardCharsets.UTF_8.decode(wire.receive()).toString();
    }

    @Test
    void usersAreManagedWithKafkasClient() throws Exception {
        ScramCredentialInfo sha512 = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
        try (Admin admin = client("SCRAM-SHA-256", "ann", "secret, =ä")) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("bob", sha512, "password")))
                    .all()
                    .get();
            assertThat(admin.describeUserScramCredentials().users().get(), containsInAnyOrder("ann", "bob"));
            assertThat(
                    admin.describeUserScramCredentials(List.of("bob"))
                            .description("bob")
                            .get()
                            .credentialInfos(),
                    is(List.of(sha512)));
            try (Admin bob = client("SCRAM-SHA-512", "bob", "password")) {
                assertThat(bob.describeCluster().nodes().get(), hasSize(1));
            }
            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_512)))
                    .all()
                    .get();
            assertThat(
                    failure(() -> admin.describeUserScramCredentials(List.of("bob"))
                            .description("bob")
                            .get()),
                    instanceOf(ResourceNotFoundException.class));
            assertThat(
                    failure(() -> admin.alterUserScramCredentials(List.of(
                                    new UserScramCredentialUpsertion("carl", sha512, new byte[0], new byte[] {1})))
                            .all()
                            .get()),
                    instanceOf(UnacceptableCredentialException.class));
        }
    }
}
