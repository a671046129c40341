package io.jofka.node.controller.runtime;

import io.jofka.node.common.RandomSource;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.UserAdmin;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implements {@link UserAdmin} by submitting commands to the active controller. Thread-safe and stateless. */
record LocalUserAdmin(ItemCommands commands, RandomSource random) implements UserAdmin {
    private static final int SEED_BYTES = 32;

    @Override
    public CompletableFuture<AdminResult<String>> alter(List<UserChange> changes, int timeoutMs) {
        return commands.awaitPropagation(
                commands.submit(new AlterUsers(changes, seed()), changes.size(), false, timeoutMs, results -> results));
    }

    private String seed() {
        ByteBuffer seed = ByteBuffer.allocate(SEED_BYTES);
        while (seed.hasRemaining()) {
            seed.putLong(random.nextLong());
        }
        return Base64.getEncoder().encodeToString(seed.array());
    }
}
