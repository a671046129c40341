package io.jofka.node.security;

import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.UserAdmin;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Users without a cluster: changes are made immediately. */
public final class MemoryUsers implements UserAdmin, Supplier<UserTable> {
    /** By password, since deriving them is slow by design. */
    private static final Map<String, List<ScramCredential>> CREDENTIALS = new ConcurrentHashMap<>();

    private volatile UserTable table = UserTable.empty().withSeed("c2VlZA==");

    @Override
    public UserTable get() {
        return table;
    }

    @Override
    public synchronized CompletableFuture<AdminResult<String>> alter(List<UserChange> changes, int timeoutMs) {
        List<Outcome<String>> outcomes = new ArrayList<>();
        for (UserChange change : changes) {
            UserTable next = table;
            for (ScramCredential credential : change.credentials()) {
                next = next.with(change.user(), credential);
            }
            for (ScramMechanism mechanism : change.removed()) {
                next = next.without(change.user(), mechanism);
            }
            table = next;
            outcomes.add(new Outcome.Ok<>(change.user()));
        }
        return CompletableFuture.completedFuture(new AdminResult<>(1, outcomes));
    }

    /** Sets a password for all mechanisms. */
    public void set(String user, String password) {
        List<ScramCredential> credentials = CREDENTIALS.computeIfAbsent(
                password,
                _ -> Stream.of(ScramMechanism.values())
                        .map(mechanism -> ScramCredential.of(mechanism, password, new byte[] {1, 2}, 4_096))
                        .toList());
        var _ = alter(List.of(new UserChange(user, credentials, List.of())), 1);
    }
}
