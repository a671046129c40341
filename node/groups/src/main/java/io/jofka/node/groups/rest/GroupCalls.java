package io.jofka.node.groups.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Timeouts;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Listed;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests of the REST edge to group coordinators and waits while a coordinator moves. Thread-safe; blocks. */
public record GroupCalls(ConsumerGroups groups) {
    /** Maximum number of characters in the name of a group that REST creates. */
    public static final int MAX_NAME = 249;

    /** Long enough for a coordinator to fail and its successor to start. */
    public static final int RETRY_TIMEOUT_MS = 10_000;

    private static final int SLACK_MS = 5_000;

    /** The groups of all coordinators. */
    public List<Listed> list(ListGroups request) {
        return valueOrThrow(await(groups.list(request, RETRY_TIMEOUT_MS), 0)).groups();
    }

    /** The node that currently coordinates the group, or empty if there is none. */
    public OptionalInt coordinator(String group) {
        try {
            return groups.coordinator(group, RETRY_TIMEOUT_MS).get(RETRY_TIMEOUT_MS + SLACK_MS, TimeUnit.MILLISECONDS)
                            instanceof ShardLocation.At(int node)
                    ? OptionalInt.of(node)
                    : OptionalInt.empty();
        } catch (TimeoutException late) {
            return OptionalInt.empty();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("finding a coordinator must return an outcome", bug.getCause());
        }
    }

    /** See {@link ConsumerGroups#coordinatorEpoch}. */
    public OptionalInt coordinatorEpoch(String group) {
        return groups.coordinatorEpoch(group);
    }

    /** Returns the answer, or throws a rejection as a problem. */
    public <A extends GroupResponse> A ask(GroupRequest<A> request) {
        return valueOrThrow(outcome(request));
    }

    public <A extends GroupResponse> Outcome<A> outcome(GroupRequest<A> request) {
        return await(sendAsync(request, 0), 0);
    }

    /**
     * Sends the request without waiting for the answer. {@code waitMs} is how long the coordinator may hold the
     * request.
     */
    public <A extends GroupResponse> CompletableFuture<Outcome<A>> sendAsync(GroupRequest<A> request, int waitMs) {
        return groups.ask(request, waitMs + RETRY_TIMEOUT_MS);
    }

    /** Adds the full stop that details from the state machines lack. */
    public static String withFullStop(String detail) {
        return detail.isEmpty() || detail.endsWith(".") ? detail : detail + ".";
    }

    /** Waits for the outcome of {@link #sendAsync}; pass the same {@code waitMs}. */
    public static <A> Outcome<A> await(CompletableFuture<Outcome<A>> response, int waitMs) {
        try {
            return Timeouts.get(response, (long) waitMs + RETRY_TIMEOUT_MS + SLACK_MS);
        } catch (TimeoutException late) {
            return new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "The coordinator did not respond in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new Outcome.Rejected<>(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a coordinator request must return an outcome", bug.getCause());
        }
    }
}
