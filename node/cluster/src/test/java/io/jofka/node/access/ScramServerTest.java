package io.jofka.node.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Random;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in with the SCRAM client of Kafka's library, which shares no code with the server. */
final class ScramServerTest {
    private static final String NONCE = "server-nonce";
    private static final UserTable USERS = UserTable.empty()
            .withSeed("c2VlZA==")
            .with("ann", credential(ScramMechanism.SHA_256, "secret", 4_096))
            .with("ann", credential(ScramMechanism.SHA_512, "secret", 4_096))
            .with("Jürgen, ö=1", credential(ScramMechanism.SHA_256, "pä ss,wörd=", 8_192));

    private static ScramCredential credential(ScramMechanism mechanism, String password, int iterations) {
        return ScramCredential.of(mechanism, password, new byte[] {1, 2, 3, 4}, iterations);
    }

    private static ScramSaslClient client(ScramMechanism mechanism, String user, String password) throws Exception {
        return new ScramSaslClient(
                mechanism == ScramMechanism.SHA_256
                        ? org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256
                        : org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512,
                callbacks -> {
                    for (Callback callback : callbacks) {
                        switch (callback) {
                            case NameCallback name -> name.setName(user);
                            case PasswordCallback asked -> asked.setPassword(password.toCharArray());
                            case ScramExtensionsCallback _ -> {}
                            default -> throw new IllegalArgumentException(callback.toString());
                        }
                    }
                });
    }

    private static String login(ScramMechanism mechanism, String user, String password) throws Exception {
        ScramSaslClient client = client(mechanism, user, password);
        ScramServer server = new ScramServer(mechanism, USERS, NONCE);
        byte[] challenge = server.handleClientFirst(client.evaluateChallenge(new byte[0]));
        byte[] signature = server.handleClientFinal(client.evaluateChallenge(challenge));
        // the client verifies the signature of the server
        client.evaluateChallenge(signature);
        assertThat(client.isComplete(), is(true));
        return server.login().principal().name();
    }

    @ParameterizedTest
    @EnumSource(ScramMechanism.class)
    void clientAndServerProveThatTheyKnowThePassword(ScramMechanism mechanism) throws Exception {
        assertThat(login(mechanism, "ann", "secret"), is("ann"));
    }

    @Test
    void anyCharacterCanBeInANameAndAPassword() throws Exception {
        assertThat(login(ScramMechanism.SHA_256, "Jürgen, ö=1", "pä ss,wörd="), is("Jürgen, ö=1"));
    }

    @ParameterizedTest
    @CsvSource({"ann, other", "ann, ''x", "bob, secret"})
    void aWrongPasswordAndAnUnknownUserFailInTheSameStep(String user, String password) throws Exception {
        ScramSaslClient client = client(ScramMechanism.SHA_256, user, password);
        ScramServer server = new ScramServer(ScramMechanism.SHA_256, USERS, NONCE);
        byte[] last = client.evaluateChallenge(server.handleClientFirst(client.evaluateChallenge(new byte[0])));
        AuthenticationFailure failure = assertThrows(AuthenticationFailure.class, () -> server.handleClientFinal(last));
        assertThat(failure.getMessage(), containsString("unknown for SCRAM-SHA-256 or has another password"));
        assertThrows(IllegalStateException.class, server::login);
    }

    @Test
    void anUnknownUserHasASteadySaltOfItsOwn() throws Exception {
        String one = challenge("n,,n=bob,r=abc");
        assertThat(challenge("n,,n=bob,r=abc"), is(one));
        assertThat(challenge("n,,n=carl,r=abc"), is(not(one)));
    }

    private static String challenge(String first) throws AuthenticationFailure {
        return new String(
                new ScramServer(ScramMechanism.SHA_256, USERS, NONCE).handleClientFirst(first.getBytes(UTF_8)), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n,,",
                "n,,n=ann",
                "n,,r=abc,n=ann",
                "n,,n=,r=abc",
                "n,,n=ann,r=",
                "n,,n=a=nn,r=abc",
                "n,,n=ann,r=a b",
                "p=tls-unique,,n=ann,r=abc",
                "n,a=bob,n=ann,r=abc",
                "n,,m=x,n=ann,r=abc",
                "n,,n=ann,r=abc,tokenauth=true"
            })
    void aFirstMessageThatIsNoPlainLoginIsRejected(String message) {
        assertThrows(AuthenticationFailure.class, () -> challenge(message));
    }

    /** The last message of a client that knows the password, with its parts replaced. */
    private static String last(String from, String to) throws Exception {
        ScramSaslClient client = client(ScramMechanism.SHA_256, "ann", "secret");
        ScramServer server = new ScramServer(ScramMechanism.SHA_256, USERS, NONCE);
        byte[] challenge = server.handleClientFirst(client.evaluateChallenge(new byte[0]));
        String message = new String(client.evaluateChallenge(challenge), UTF_8);
        assertThat(message, containsString(from));
        server.handleClientFinal(message.replace(from, to).getBytes(UTF_8));
        return server.login().principal().name();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "c=biws   | c=eSws",
                "c=biws   | c=",
                NONCE + " | server-nonc",
                NONCE + " | other-nonce",
                ",p=      | ,p=AAAA",
                ",p=      | ,x=1,p=",
                ",p=      | ,q="
            })
    void bindingNonceAndProofMustBeThoseOfTheLogin(String from, String to) throws Exception {
        assertThat(last("c=biws", "c=biws"), is("ann"));
        assertThrows(AuthenticationFailure.class, () -> last(from, to));
    }

    /** As librdkafka before 2.6.1 does, which Debian 12 has. */
    @Test
    void aClientMayRepeatItsPartOfTheNonce() throws Exception {
        ScramServer server = new ScramServer(ScramMechanism.SHA_256, USERS, NONCE);
        String challenge = new String(server.handleClientFirst("n,,n=ann,r=abc".getBytes(UTF_8)), UTF_8);
        String withoutProof = "c=biws,r=abcabc" + NONCE;
        ScramMechanism sha = ScramMechanism.SHA_256;
        byte[] clientKey = sha.hmac(
                sha.saltedPassword("secret".toCharArray(), new byte[] {1, 2, 3, 4}, 4_096),
                "Client Key".getBytes(UTF_8));
        byte[] proof = sha.hmac(sha.hash(clientKey), ("n=ann,r=abc," + challenge + "," + withoutProof).getBytes(UTF_8));
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= clientKey[i];
        }
        server.handleClientFinal(
                (withoutProof + ",p=" + java.util.Base64.getEncoder().encodeToString(proof)).getBytes(UTF_8));
        assertThat(server.login().principal().name(), is("ann"));
    }

    @Test
    void anyBytesEndInARejection() {
        Random random = new Random(7);
        String alphabet = ",,,==nrcpaym biws\u00e4\u0000";
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder(random.nextBoolean() ? "n,,n=ann,r=" : "c=biws,r=");
            random.ints(random.nextInt(40), 0, alphabet.length()).forEach(at -> text.append(alphabet.charAt(at)));
            byte[] bytes = text.toString()
                    .getBytes(random.nextInt(5) == 0 ? java.nio.charset.StandardCharsets.ISO_8859_1 : UTF_8);
            ScramServer server = new ScramServer(ScramMechanism.SHA_256, USERS, NONCE);
            assertThrows(AuthenticationFailure.class, () -> {
                server.handleClientFirst(bytes);
                server.handleClientFinal(Arrays.copyOf(bytes, bytes.length));
            });
        }
        byte[] commas = new byte[1 << 20];
        Arrays.fill(commas, (byte) ',');
        assertThrows(
                AuthenticationFailure.class,
                () -> new ScramServer(ScramMechanism.SHA_256, USERS, NONCE).handleClientFirst(commas));
    }

    @Test
    void saslExceptionsOfTheClientMeanThatTheServerIsNotTheOneThatKnowsThePassword() throws Exception {
        ScramSaslClient client = client(ScramMechanism.SHA_256, "ann", "secret");
        ScramServer server = new ScramServer(ScramMechanism.SHA_256, USERS, NONCE);
        client.evaluateChallenge(server.handleClientFirst(client.evaluateChallenge(new byte[0])));
        assertThrows(SaslException.class, () -> client.evaluateChallenge("v=AAAA".getBytes(UTF_8)));
    }
}
