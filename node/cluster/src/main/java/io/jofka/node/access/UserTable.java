package io.jofka.node.access;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

/** All users with their credentials. Immutable: changes return another table that shares most of this one. */
public final class UserTable {
    private static final UserTable EMPTY = new UserTable(TreePMap.empty(), "");
    public static final int MAX_NAME = 249;
    /** Salt length of the credentials that nodes compute from a password. */
    public static final int SALT_BYTES = 16;

    private static final int FINGERPRINT_BYTES = 16;

    private final TreePMap<String, TreePMap<ScramMechanism, ScramCredential>> users;
    private final String seed;

    private UserTable(TreePMap<String, TreePMap<ScramMechanism, ScramCredential>> users, String seed) {
        this.users = users;
        this.seed = seed;
    }

    public static UserTable empty() {
        return EMPTY;
    }

    /** Why no user can have this name, as a sentence; empty if one can. */
    public static Optional<String> problem(String name) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            return Optional.of("A user name must have 1 to " + MAX_NAME + " characters");
        }
        return name.chars().anyMatch(Character::isISOControl) || !name.strip().equals(name)
                ? Optional.of("A user name must not contain control characters, nor start or end with a space")
                : Optional.empty();
    }

    public boolean isEmpty() {
        return users.isEmpty();
    }

    /** All names, sorted. */
    public Set<String> names() {
        return users.keySet();
    }

    /** The credentials of a user; empty if there is no such user. */
    public Map<ScramMechanism, ScramCredential> credentials(String user) {
        TreePMap<ScramMechanism, ScramCredential> credentials = users.get(user);
        return credentials == null ? Map.of() : credentials;
    }

    public Optional<ScramCredential> credential(String user, ScramMechanism mechanism) {
        return Optional.ofNullable(credentials(user).get(mechanism));
    }

    /** Secret of the cluster from which {@link #decoy} derives its salts; in Base64, empty before the first user. */
    public String seed() {
        return seed;
    }

    public UserTable with(String user, ScramCredential credential) {
        TreePMap<ScramMechanism, ScramCredential> known = users.get(user);
        return new UserTable(
                users.plus(
                        user,
                        (known == null ? TreePMap.<ScramMechanism, ScramCredential>empty() : known)
                                .plus(credential.mechanism(), credential)),
                seed);
    }

    /** A user without credentials does not exist. */
    public UserTable without(String user, ScramMechanism mechanism) {
        TreePMap<ScramMechanism, ScramCredential> known = users.get(user);
        if (known == null) {
            return this;
        }
        TreePMap<ScramMechanism, ScramCredential> left = known.minus(mechanism);
        return new UserTable(left.isEmpty() ? users.minus(user) : users.plus(user, left), seed);
    }

    public UserTable withSeed(String newSeed) {
        return new UserTable(users, newSeed);
    }

    /**
     * Identifies a credential without revealing anything from which its password could be guessed. The same on all nodes;
     * letters, digits, {@code -} and {@code _}.
     */
    public String fingerprint(ScramCredential credential) {
        byte[] key = ("session " + seed).getBytes(StandardCharsets.UTF_8);
        String text = String.join(" ", credential.mechanism().text(), credential.salt(), credential.storedKey());
        byte[] whole = ScramMechanism.SHA_256.hmac(key, text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(whole, FINGERPRINT_BYTES));
    }

    /**
     * A credential that no password matches, for a user that does not exist. It is the same each time and on each node,
     * as that of a real user is, so that callers cannot find out which users exist.
     */
    public ScramCredential decoy(String user, ScramMechanism mechanism) {
        byte[] key = ("decoy " + seed).getBytes(StandardCharsets.UTF_8);
        byte[] secret = mechanism.hmac(key, (mechanism.text() + " " + user).getBytes(StandardCharsets.UTF_8));
        byte[] salt = Arrays.copyOf(mechanism.hash(secret), SALT_BYTES);
        return new ScramCredential(
                mechanism,
                Base64.getEncoder().encodeToString(salt),
                Base64.getEncoder().encodeToString(secret),
                Base64.getEncoder().encodeToString(secret),
                decoyTemplate(user).values().stream()
                        .mapToInt(ScramCredential::iterations)
                        .findFirst()
                        .orElse(ScramCredential.DEFAULT_ITERATIONS));
    }

    /** As many decoys as a real user has credentials, so that checking them takes as long. */
    public List<ScramCredential> decoys(String user) {
        return decoyTemplate(user).keySet().stream()
                .map(mechanism -> decoy(user, mechanism))
                .toList();
    }

    /** The credentials of the user that a decoy imitates: tools differ in their mechanisms and iterations. */
    private Map<ScramMechanism, ScramCredential> decoyTemplate(String user) {
        String next = users.ceilingKey(user);
        return users.isEmpty() ? Map.of() : credentials(next == null ? users.firstKey() : next);
    }

    /**
     * The credentials that a node has computed from one password: their salts have its length, and their iterations are
     * equal. Kafka's clients send longer salts.
     */
    public Set<ScramMechanism> mechanismsSharingPassword(String user) {
        Collection<ScramCredential> all = credentials(user).values();
        boolean together = all.size() > 1
                && all.stream().allMatch(one -> one.saltBytes().length == SALT_BYTES)
                && all.stream().map(ScramCredential::iterations).distinct().count() == 1;
        return together ? credentials(user).keySet() : Set.of();
    }
}
