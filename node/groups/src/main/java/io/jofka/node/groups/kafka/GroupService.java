package io.jofka.node.groups.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Shared code of the group handlers: sends requests to the coordinator and answers without blocking a thread. */
public record GroupService(ConsumerGroups groups) {
    /** Less than the 30 s after which clients time out. */
    public static final int TIMEOUT_MS = 25_000;

    /** Responds with {@code done} or {@code rejected} once the coordinator has answered. */
    <A extends GroupResponse> HandlerReply response(
            GroupRequest<A> request,
            int timeoutMs,
            Function<A, ? extends ApiMessage> done,
            BiFunction<Errors, String, ? extends ApiMessage> rejected) {
        return new HandlerReply.Later(
                ask(request, timeoutMs).thenApply(outcome -> new HandlerReply.Now(map(outcome, done, rejected))));
    }

    /** Refuses the empty group id, except for commits: old clients without a group use it to store offsets. */
    <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs) {
        return request.group().isEmpty() && !(request instanceof GroupRequest.CommitOffsets)
                ? CompletableFuture.completedFuture(
                        new Outcome.Rejected<>(Fault.INVALID_GROUP_ID, "A group id must not be empty"))
                : groups.ask(request, timeoutMs);
    }

    /** Builds the entry of a group that is not described. */
    @FunctionalInterface
    interface ErrorEntryFactory<R> {
        R of(String group, Errors error, String detail);
    }

    /** Asks for the description of a group, if the client may see it. */
    <A extends GroupResponse, R> CompletableFuture<R> describe(
            GroupRequest<A> request, RequestContext call, Function<A, R> found, ErrorEntryFactory<R> undescribed) {
        BiFunction<Errors, String, R> rejected = (error, detail) -> undescribed.of(request.group(), error, detail);
        if (!call.permits(ResourceType.GROUP, request.group())) {
            Errors error = Errors.GROUP_AUTHORIZATION_FAILED;
            return CompletableFuture.completedFuture(rejected.apply(error, error.message()));
        }
        return ask(request, TIMEOUT_MS).thenApply(outcome -> map(outcome, found, rejected));
    }

    static <A extends GroupResponse, R> R map(
            Outcome<A> outcome, Function<A, ? extends R> done, BiFunction<Errors, String, ? extends R> rejected) {
        return switch (outcome) {
            case Outcome.Ok<A>(A response) -> done.apply(response);
            case Outcome.Rejected<A>(Fault fault, String detail, String _) ->
                rejected.apply(GroupErrors.of(fault), detail);
        };
    }

    static Client client(RequestContext call) {
        String address = call.client().address();
        int port = address.lastIndexOf(':');
        return new Client(call.clientId(), "/" + (port < 0 ? address : address.substring(0, port)));
    }

    /** Whether one of the ids is present but has nothing except spaces. */
    static boolean anyBlank(@Nullable String... ids) {
        return Arrays.stream(ids).anyMatch(id -> id != null && id.isBlank());
    }

    static short code(Optional<Fault> fault) {
        return fault.map(GroupErrors::of).orElse(Errors.NONE).code();
    }
}
