package io.jofka.node.groups.coordinator;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.security.ChangeAudit;
import io.jofka.node.security.ReportDeduplicator;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reports who deletes groups, and who deletes or resets their committed offsets. */
public final class AuditedGroups implements ConsumerGroups {
    private final ConsumerGroups service;
    private final boolean knowsResets;
    private final ChangeAudit audit;
    /** Consumers of the SDK that choose their partitions themselves reset offsets to commit them. */
    private final ReportDeduplicator<String> resets;

    /**
     * @param knowsResets whether a commit without a member is a reset. Of clients of the Kafka protocol, those that choose
     *     their partitions themselves commit in the same way as tools that reset offsets
     */
    public AuditedGroups(ConsumerGroups service, boolean knowsResets, Clock clock, Consumer<ClientChange> audit) {
        this.resets = new ReportDeduplicator<>(clock);
        this.service = service;
        this.knowsResets = knowsResets;
        this.audit = new ChangeAudit(audit);
    }

    @Override
    public <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(GroupRequest<A> request, int timeoutMs) {
        CompletableFuture<Outcome<A>> response = service.ask(request, timeoutMs);
        return switch (request) {
            case GroupRequest.DeleteGroup _ -> audited(request, "deleteGroup", "", response);
            case GroupRequest.DeleteOffsets offsets ->
                audited(
                        request,
                        "deleteGroupOffsets",
                        "partitions=" + offsets.partitions().size(),
                        response);
            case GroupRequest.CommitOffsets commit
            when knowsResets && commit.member().isEmpty() && isNewReset(commit) ->
                audited(
                        request,
                        "resetGroupOffsets",
                        "partitions=" + commit.offsets().size(),
                        response);
            default -> response;
        };
    }

    private boolean isNewReset(GroupRequest.CommitOffsets commit) {
        return ChangeAuthor.current()
                .filter(author -> resets.add(author.caller().principals() + " " + commit.group()))
                .isPresent();
    }

    private <A extends GroupResponse> CompletableFuture<Outcome<A>> audited(
            GroupRequest<A> request, String operation, String details, CompletableFuture<Outcome<A>> response) {
        return audit.report(operation, "group " + request.group(), details, response, ChangeAudit::fault);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(ListGroups request, int timeoutMs) {
        return service.list(request, timeoutMs);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(ListGroups request, int timeoutMs) {
        return service.listHere(request, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs) {
        return service.coordinator(group, timeoutMs);
    }

    @Override
    public OptionalInt coordinatorEpoch(String group) {
        return service.coordinatorEpoch(group);
    }

    @Override
    public OtherGroups others() {
        return service.others();
    }
}
