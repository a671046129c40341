package io.jofka.node.groups.coordinator;

import io.jofka.node.common.Outcome;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Listing;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * All groups of the cluster, for every edge on every node: requests go to the group's coordinator, wherever it is.
 *
 * <p><b>Errors.</b> Futures never fail: errors are refusals. Some are not about the group: {@code
 * COORDINATOR_NOT_AVAILABLE} (no coordinator was found in time, and nothing was done), {@code OUTCOME_UNKNOWN} (a
 * coordinator got the request and may have carried it out) and {@code OVERLOADED} (too many requests are waiting).
 * Every request can be repeated after these; only a commit that is not {@code forwardOnly} could then overwrite a later
 * one.
 *
 * <p><b>Time.</b> {@code timeoutMs} covers everything: creating the offsets topic on first use, finding the coordinator
 * while it moves, loading its groups, and the wait of the request itself. So allow a JoinGroup the group's rebalance
 * timeout and some seconds, and a heartbeat its {@code waitMs} and some seconds.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. Code that depends on a future may run on the coordinator's own thread:
 * it must be short and must not block. Virtual threads can simply wait for the future.
 */
public interface ConsumerGroups {
    <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs);

    /** Lists the groups of all coordinators; rejected if one of them does not answer in time. */
    CompletableFuture<Outcome<Listing>> list(ListGroups request, int timeoutMs);

    /** Lists the groups that this node coordinates: Kafka's clients ask every node. */
    CompletableFuture<Outcome<Listing>> listHere(ListGroups request, int timeoutMs);

    /**
     * Epoch of the group's current coordinator, as far as this node knows; see {@link
     * io.jofka.node.groups.message.GroupRequest.CommitInTransaction}.
     */
    OptionalInt coordinatorEpoch(String group);

    /** The groups that another feature coordinates. */
    default OtherGroups others() {
        return OtherGroups.NONE;
    }

    /** Finds the current coordinator of the group. Creates the offsets topic on first use. */
    CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs);
}
