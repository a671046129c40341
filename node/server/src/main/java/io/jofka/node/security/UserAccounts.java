package io.jofka.node.security;

import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.RandomSource;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.UserAdmin;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Reads and changes the users of the cluster. Thread-safe. */
public final class UserAccounts {

    private final Supplier<UserTable> users;
    private final UserAdmin admin;
    private final RandomSource random;

    public UserAccounts(Supplier<UserTable> users, UserAdmin admin, RandomSource random) {
        this.users = users;
        this.admin = admin;
        this.random = random;
    }

    public UserTable users() {
        return users.get();
    }

    /** Changes single credentials, as Kafka's protocol does. */
    public CompletableFuture<AdminResult<String>> alter(List<UserChange> changes, int timeoutMs) {
        return admin.alter(changes, timeoutMs);
    }

    /** Creates a user or sets the password, for all mechanisms. */
    public CompletableFuture<AdminResult<String>> setPassword(
            String user, String password, int iterations, int timeoutMs) {
        return admin.alter(List.of(new UserChange(user, credentials(password, iterations), List.of())), timeoutMs);
    }

    /** New credentials of a password, for all mechanisms. */
    public List<ScramCredential> credentials(String password, int iterations) {
        List<ScramCredential> credentials = new ArrayList<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            credentials.add(ScramCredential.of(mechanism, password, random16(), iterations));
        }
        return credentials;
    }

    /** Deletes an existing user. */
    public CompletableFuture<AdminResult<String>> delete(String user, int timeoutMs) {
        List<ScramMechanism> all = List.copyOf(users().credentials(user).keySet());
        return admin.alter(List.of(new UserChange(user, List.of(), all)), timeoutMs);
    }

    /** A random password of 128 bits. */
    public String newPassword() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(random16());
    }

    private byte[] random16() {
        return ByteBuffer.allocate(UserTable.SALT_BYTES)
                .putLong(random.nextLong())
                .putLong(random.nextLong())
                .array();
    }
}
