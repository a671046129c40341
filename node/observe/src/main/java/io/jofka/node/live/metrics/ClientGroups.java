package io.jofka.node.live.metrics;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.groups.message.GroupState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the group for which a Kafka client reads: a fetch request does not contain it, but members send their client id
 * to their coordinator. Refreshed while the flow is being watched. {@link #refresh} is for one thread, everything else
 * is thread-safe.
 */
public final class ClientGroups {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int TIMEOUT_MS = 2_000;
    /** Maximum number of groups to look up; the flow diagram does not show more. */
    private static final int MAX_GROUPS = 30;

    /** For a client id that several groups use. */
    private static final String AMBIGUOUS = "";

    private final ConsumerGroups groups;
    private final Clock clock;
    private volatile Map<String, String> names = Map.of();
    private long refreshedNanos;

    public ClientGroups(ConsumerGroups groups, Clock clock) {
        this.groups = groups;
        this.clock = clock;
        this.refreshedNanos = clock.nanos() - EVERY_NANOS;
    }

    /** Empty if unknown. */
    public String of(String client) {
        return names.getOrDefault(client, AMBIGUOUS);
    }

    public void refresh() {
        long now = clock.nanos();
        if (now - refreshedNanos < EVERY_NANOS) {
            return;
        }
        refreshedNanos = now;
        Set<GroupState> busy = Set.of(GroupState.STABLE, GroupState.RECONCILING);
        var _ = groups.list(new ListGroups(busy, Set.of()), TIMEOUT_MS).thenAccept(outcome -> {
            if (outcome instanceof Outcome.Ok<Listing>(Listing listing)) {
                describe(listing);
            }
        });
    }

    private void describe(Listing listing) {
        List<CompletableFuture<Outcome<Description>>> requests = new ArrayList<>();
        listing.groups().stream()
                .limit(MAX_GROUPS)
                .forEach(listed -> requests.add(groups.ask(new DescribeGroup(listed.group()), TIMEOUT_MS)));
        var _ = CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    Map<String, String> found = new HashMap<>();
                    for (CompletableFuture<Outcome<Description>> response : requests) {
                        if (response.join() instanceof Outcome.Ok<Description>(Description group)) {
                            group.members()
                                    .forEach(member -> found.merge(
                                            member.client().id(),
                                            group.group(),
                                            (one, other) -> one.equals(other) ? one : AMBIGUOUS));
                        }
                    }
                    names = Map.copyOf(found);
                });
    }
}
