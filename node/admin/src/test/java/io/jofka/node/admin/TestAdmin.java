package io.jofka.node.admin;

import io.jofka.node.balance.BalanceConfig;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.common.Outcome;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The administrative operations over the fakes of a test. No replica has damage. */
public final class TestAdmin {
    private TestAdmin() {}

    public static void serve(Platform platform, Extensions extensions) {
        var _ = new Admin(
                platform,
                extensions,
                (_, _, action) -> CompletableFuture.completedFuture(new Outcome.Ok<>(
                        new PartitionDamage.Report(List.of(), List.of(), action == PartitionDamage.Action.SCRUB, 1))),
                new BalanceConfig("auto", 30_000, 900_000, 1 << 20, 90));
    }
}
