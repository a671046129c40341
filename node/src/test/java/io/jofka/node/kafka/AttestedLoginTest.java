package io.jofka.node.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.security.AccessDenial;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.TestTokens;
import io.jofka.node.tls.TestKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.junit.jupiter.api.Test;

/** Clients log in with a token of an identity provider, or with their certificate. */
final class AttestedLoginTest {
    /** Gives Kafka's client its tokens. */
    public static final class TokenSource implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            long now = System.currentTimeMillis();
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    wanted.token(new BasicOAuthBearerToken(
                            TestTokens.PROVIDER.of("root", 600), Set.of(), now + 600_000, "root", now));
                }
            }
        }

        @Override
        public void close() {}
    }

    private static WholeKafkaNode node(ListenerProtocol protocol) throws IOException {
        return new WholeKafkaNode(
                KafkaLimits.defaults(),
                List.of(new BindAddress(KafkaConfig.LISTENER, "127.0.0.1", 0, protocol)),
                Enforcement.ENFORCE,
                TestTokens.PROVIDER.trusted());
    }

    private static Wire connect(WholeKafkaNode node) throws IOException {
        return new Wire(node.port(), TestKeys.NODE.socket("TLSv1.3"));
    }

    /** RFC 7628. */
    private static SaslAuthenticateResponseData login(Wire wire, String user, long lifetimeSeconds) throws IOException {
        String token = TestTokens.PROVIDER.of(user, lifetimeSeconds);
        SaslHandshakeResponseData handshake = wire.call(
                SaslHandshakeResponseData.class,
                ApiKeys.SASL_HANDSHAKE,
                1,
                new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
        assertThat(handshake.errorCode(), is(Errors.NONE.code()));
        return wire.call(
                SaslAuthenticateResponseData.class,
                ApiKeys.SASL_AUTHENTICATE,
                2,
                new SaslAuthenticateRequestData()
                        .setAuthBytes(("n,,\1auth=Bearer " + token + "\1\1").getBytes(StandardCharsets.UTF_8)));
    }

    /** Asks for something that the client may not do: the denial says who it is. */
    private static List<String> principals(WholeKafkaNode node, Wire wire) throws IOException {
        node.denials.clear();
        wire.call(
                DescribeAclsResponseData.class,
                ApiKeys.DESCRIBE_ACLS,
                3,
                new DescribeAclsRequestData()
                        .setResourceTypeFilter(ResourceType.ANY.code())
                        .setPatternTypeFilter(PatternType.ANY.code())
                        .setOperation((byte) 1)
                        .setPermissionType((byte) 1));
        return node.denials.stream()
                .map(AccessDenial::caller)
                .flatMap(caller -> caller.principals().stream())
                .toList();
    }

    @Test
    void aSessionEndsWithItsTokenUnlessTheClientSendsANewOne() throws IOException {
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL);
                Wire wire = connect(node)) {
            SaslAuthenticateResponseData first = login(wire, "ann", 60);
            assertThat(first.errorCode(), is(Errors.NONE.code()));
            assertThat(first.sessionLifetimeMs(), is(allOf(greaterThan(30_000L), lessThanOrEqualTo(60_000L))));
            assertThat(principals(node, wire), contains("User:ann", "Group:billing"));

            assertThat(login(wire, "ann", 2).errorCode(), is(Errors.NONE.code()));

            assertThat(wire.closedByServer(), is(true));
        }
    }

    @Test
    void theLogSaysWhyASessionEndedAndTheClientCanReturn() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.jofka.kafka");
        Handler capture = new StreamHandler() {
            @Override
            public void publish(LogRecord line) {
                lines.add(line.getMessage());
            }
        };
        logger.addHandler(capture);
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL)) {
            try (Wire wire = connect(node)) {
                login(wire, "ann", 3);
                assertThat(wire.closedByServer(), is(true));
            }
            assertThat(lines, hasItem(containsString("the login has ended: it expired")));
            try (Wire wire = connect(node)) {
                login(wire, "ann", 60);
                assertThat(principals(node, wire), hasItem("User:ann"));
            }
        } finally {
            logger.removeHandler(capture);
        }
    }

    @Test
    void kafkasClientLogsInWithAToken() throws Exception {
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL);
                Admin admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        "localhost:" + node.port(),
                        "security.protocol",
                        "SASL_SSL",
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.certificates",
                        TestKeys.pem(TestKeys.AUTHORITY),
                        "sasl.mechanism",
                        "OAUTHBEARER",
                        "sasl.login.callback.handler.class",
                        TokenSource.class.getName(),
                        "sasl.jaas.config",
                        OAuthBearerLoginModule.class.getName() + " required;"))) {
            assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get(), is(empty()));
        }
    }

    @Test
    void aClientLearnsWhyItsTokenIsNotAccepted() throws IOException {
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL);
                Wire wire = connect(node)) {
            SaslAuthenticateResponseData expired = login(wire, "ann", -600);
            assertThat(expired.errorCode(), is(Errors.SASL_AUTHENTICATION_FAILED.code()));
            assertThat(expired.errorMessage(), containsString("the token is not accepted: Expired JWT"));
        }
    }

    @Test
    void aSessionStaysWithItsUser() throws IOException {
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL);
                Wire wire = connect(node)) {
            login(wire, "ann", 60);
            assertThat(login(wire, "bob", 60).errorCode(), is(Errors.SASL_AUTHENTICATION_FAILED.code()));
            assertThat(wire.closedByServer(), is(true));
        }
    }

    @Test
    void aCertificateIsTheLoginOnlyWhereNoOtherIsRequired() throws IOException {
        try (WholeKafkaNode node = node(ListenerProtocol.SSL);
                Wire wire = connect(node)) {
            assertThat(principals(node, wire), contains("User:node-1"));
        }
        try (WholeKafkaNode node = node(ListenerProtocol.SASL_SSL);
                Wire wire = connect(node)) {
            wire.send(ApiKeys.DESCRIBE_ACLS, 3, 1, new DescribeAclsRequestData());
            assertThat(wire.closedByServer(), is(true));
        }
    }
}
