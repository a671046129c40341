package io.jofka.node.security;

import com.google.common.cache.Cache;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.ScramServer;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.Clock;
import io.jofka.node.common.RandomSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Verifies passwords for REST and Kafka clients. Checking one takes milliseconds of computing on purpose, so good results
 * are remembered for some minutes, and few are computed at a time. Thread-safe.
 */
public final class Authenticator {
    private static final int NONCE_BYTES = 24;
    private static final int KEY_BYTES = 32;
    private static final int MAX_KNOWN = 10_000;
    private static final int MAX_DELEGATIONS = 100;
    private static final String DELEGATION = "jofka-delegated-";
    private static final long COMPUTE_WAIT_S = 10;

    private final Supplier<UserTable> users;
    private final ExternalAuthentication external;
    private final Clock clock;
    private final RandomSource random;
    private final LoginLimit limit;
    private final ReportDeduplicator<LoginAttempt> reported;
    private volatile Consumer<LoginAttempt> attempts = _ -> {};
    private final SecretKeySpec key;
    private final Semaphore hashPermits =
            new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    /** Good passwords by fingerprint. */
    private final Cache<String, ScramCredential> passwordCache;

    private final Cache<String, Login> delegated;

    /** Accepts passwords only. */
    public Authenticator(Supplier<UserTable> users, Clock clock, RandomSource random) {
        this(users, ExternalAuthentication.NONE, clock, random);
    }

    /** @param external tokens and certificates that others have issued */
    public Authenticator(Supplier<UserTable> users, ExternalAuthentication external, Clock clock, RandomSource random) {
        this.users = users;
        this.external = external;
        this.clock = clock;
        this.random = random;
        this.limit = new LoginLimit(clock);
        this.passwordCache = Caches.expiring(clock, Duration.ofMinutes(10), MAX_KNOWN);
        this.delegated = Caches.expiring(clock, Duration.ofHours(2), MAX_DELEGATIONS);
        this.reported = new ReportDeduplicator<>(clock);
        this.key = new SecretKeySpec(bytes(KEY_BYTES), "HmacSHA256");
    }

    /** Reports logins. Those that repeat one of the last minutes are left out, except with SCRAM. */
    public void reportTo(Consumer<LoginAttempt> listener) {
        attempts = listener;
    }

    private void report(LoginAttempt attempt) {
        attempts.accept(attempt);
    }

    /** Whether nobody could log in. */
    public boolean hasNoUsers() {
        return external.equals(ExternalAuthentication.NONE) && users.get().isEmpty();
    }

    /** Begins a login with SCRAM. */
    public ScramServer scram(ScramMechanism mechanism) {
        return new ScramServer(mechanism, users.get(), Base64.getEncoder().encodeToString(bytes(NONCE_BYTES)));
    }

    /** Takes the first message of a SCRAM login and returns the challenge. */
    public byte[] challenge(ScramServer login, byte[] message, String address) throws AuthenticationFailure {
        try {
            return login.handleClientFirst(message);
        } catch (AuthenticationFailure failure) {
            report(new LoginAttempt("", login.mechanism().text(), address, String.valueOf(failure.getMessage())));
            throw failure;
        }
    }

    /** Takes the last message of a SCRAM login and returns the server's signature. */
    public byte[] verify(ScramServer login, byte[] message, String address) throws AuthenticationFailure {
        limit.admit(login.user(), address);
        byte[] signature;
        try {
            signature = login.handleClientFinal(message);
        } catch (AuthenticationFailure failure) {
            report(new LoginAttempt(
                    login.user(), login.mechanism().text(), address, String.valueOf(failure.getMessage())));
            limit.recordAttempt(login.user(), address, false);
            throw failure;
        }
        limit.recordAttempt(login.user(), address, true);
        report(new LoginAttempt(login.user(), login.mechanism().text(), address, ""));
        return signature;
    }

    /** Logs in with a password.
     *
     * @param mechanism the authentication scheme, for example Basic
     * @param address of the client, without a port; after some failures it has to wait
     */
    public Login password(String user, String password, String mechanism, String address) throws AuthenticationFailure {
        limit.admit(user, address);
        UserTable current = users.get();
        String fingerprint = fingerprint(user, password);
        Optional<ScramCredential> remembered = Optional.ofNullable(passwordCache.getIfPresent(fingerprint))
                .filter(good -> current.credential(user, good.mechanism()).equals(Optional.of(good)));
        Optional<ScramCredential> credential =
                remembered.isPresent() ? remembered : verifyPassword(current, user, password);
        if (credential.isEmpty()) {
            report(new LoginAttempt(user, mechanism, address, "unknown user or wrong password"));
            limit.recordAttempt(user, address, false);
            throw new AuthenticationFailure("user '" + user + "' is unknown or has another password");
        }
        limit.recordAttempt(user, address, true);
        LoginAttempt attempt = new LoginAttempt(user, mechanism, address, "");
        if (reported.add(attempt) || remembered.isEmpty()) {
            report(attempt);
        }
        if (remembered.isEmpty()) {
            passwordCache.put(fingerprint, credential.get());
        }
        return Login.of(user, mechanism, credential.get());
    }

    /** A bearer token with which a part of this node calls it on behalf of a user. It ends with the login, or after two hours. */
    public String delegate(Login login) {
        String token = DELEGATION + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(KEY_BYTES));
        delegated.put(token, login);
        return token;
    }

    /** Whether a login has not ended, and its user still exists and has the same password. */
    public boolean isValid(Login login) {
        return login.isValid(users.get(), clock.wallMs());
    }

    /** How long a login lasts; 0 if it does not end by itself. */
    public long remainingMs(Login login) {
        return login.endMs() == Long.MAX_VALUE ? 0 : Math.max(1, login.endMs() - clock.wallMs());
    }

    public boolean acceptsTokens() {
        return external.tokens().isPresent();
    }

    /**
     * Logs in with a token of an identity provider.
     *
     * @param address of the client, without a port
     */
    public Login token(String token, String mechanism, String address) throws AuthenticationFailure {
        try {
            Login login = check(token, mechanism);
            reportOnce(login, address);
            return login;
        } catch (AuthenticationFailure failure) {
            report(new LoginAttempt("", mechanism, address, String.valueOf(failure.getMessage())));
            throw failure;
        }
    }

    private void reportOnce(Login login, String address) {
        LoginAttempt attempt = new LoginAttempt(login.principal().name(), login.mechanism(), address, "");
        if (reported.add(attempt)) {
            report(attempt);
        }
    }

    private Login check(String token, String mechanism) throws AuthenticationFailure {
        if (token.startsWith(DELEGATION)) {
            return Optional.ofNullable(delegated.getIfPresent(token))
                    .filter(this::isValid)
                    .orElseThrow(() -> new AuthenticationFailure("the token has expired"));
        }
        if (external.tokens().isEmpty()) {
            throw new AuthenticationFailure("the node accepts no tokens: jofka.oauth.issuer is not set");
        }
        Login login = external.tokens().get().login(token, mechanism);
        if (clock.wallMs() >= login.endMs()) {
            throw new AuthenticationFailure("the token has expired");
        }
        if (login.impersonates(users.get())) {
            throw JwtVerifier.rejected("'" + login.principal().name() + "' is a user with a password");
        }
        return login;
    }

    /** Logs in with a certificate that the TLS handshake has verified; empty if certificates do not name users. */
    public Optional<Login> certificate(X509Certificate certificate, String address) throws AuthenticationFailure {
        if (external.names().isEmpty()) {
            return Optional.empty();
        }
        Login login = Login.until(
                certificate.getNotAfter().toInstant().toEpochMilli(),
                external.names().get().of(certificate.getSubjectX500Principal().getName()),
                "Certificate");
        reportOnce(login, address);
        return Optional.of(login);
    }

    /** Takes as long for a user that does not exist. */
    private Optional<ScramCredential> verifyPassword(UserTable current, String user, String password)
            throws AuthenticationFailure {
        boolean free = false;
        try {
            free = hashPermits.tryAcquire(COMPUTE_WAIT_S, TimeUnit.SECONDS);
            if (!free) {
                throw new AuthenticationFailure(
                        "too many logins at the same time", AuthenticationFailure.Kind.UNAVAILABLE);
            }
            Map<ScramMechanism, ScramCredential> credentials = current.credentials(user);
            if (credentials.isEmpty()) {
                current.decoys(user).forEach(decoy -> {
                    boolean _ = decoy.matches(password);
                });
            }
            return credentials.values().stream()
                    .filter(credential -> credential.matches(password))
                    .findFirst();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AuthenticationFailure("the node is shutting down", AuthenticationFailure.Kind.UNAVAILABLE);
        } finally {
            if (free) {
                hashPermits.release();
            }
        }
    }

    /** Identifies a password in memory without keeping it. */
    private String fingerprint(String user, String password) {
        try {
            Mac mac = Mac.getInstance(key.getAlgorithm());
            mac.init(key);
            mac.update(user.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return Base64.getEncoder().encodeToString(mac.doFinal(password.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(key.getAlgorithm() + " is not available", e);
        }
    }

    private byte[] bytes(int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            bytes.putLong(random.nextLong());
        }
        return bytes.array();
    }
}
