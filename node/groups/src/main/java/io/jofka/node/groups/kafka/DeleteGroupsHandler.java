package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.coordinator.OtherGroups;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.Errors;

/** DeleteGroups: deletes groups without members. */
record DeleteGroupsHandler(GroupService service) {
    HandlerReply handle(DeleteGroupsRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groupsNames().stream()
                        .distinct()
                        .map(group -> delete(group, call))
                        .toList(),
                results -> new DeleteGroupsResponseData()
                        .setResults(new DeletableGroupResultCollection(results.iterator())));
    }

    private CompletableFuture<DeletableGroupResult> delete(String group, RequestContext call) {
        if (!call.permits(ResourceType.GROUP, group)) {
            return CompletableFuture.completedFuture(result(group, Errors.GROUP_AUTHORIZATION_FAILED));
        }
        OtherGroups others = service.groups().others();
        CompletableFuture<? extends Outcome<?>> deleted = others.has(group)
                ? others.delete(group)
                : service.groups().ask(new DeleteGroup(group), GroupService.TIMEOUT_MS);
        return deleted.thenApply(outcome ->
                result(group, outcome instanceof Outcome.Rejected<?> no ? GroupErrors.of(no.fault()) : Errors.NONE));
    }

    private static DeletableGroupResult result(String group, Errors error) {
        return new DeletableGroupResult().setGroupId(group).setErrorCode(error.code());
    }
}
