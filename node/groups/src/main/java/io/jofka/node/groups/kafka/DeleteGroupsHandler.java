package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.Errors;

/** DeleteGroups: deletes groups without members. */
record DeleteGroupsHandler(GroupService service) {
    HandlerReply handle(DeleteGroupsRequestData request, RequestContext call) {
        return HandlerReply.together(
                request.groupsNames().stream()
                        .distinct()
                        .map(group -> delete(group, call))
                        .toList(),
                results -> new DeleteGroupsResponseData()
                        .setResults(new DeletableGroupResultCollection(results.iterator())));
    }

    private CompletableFuture<DeletableGroupResult> delete(String group, RequestContext call) {
        return call.permits(ResourceType.GROUP, group)
                ? service.groups()
                        .ask(new DeleteGroup(group), GroupService.TIMEOUT_MS)
                        .thenApply(outcome ->
                                result(group, GroupService.map(outcome, _ -> Errors.NONE, (error, detail) -> error)))
                : CompletableFuture.completedFuture(result(group, Errors.GROUP_AUTHORIZATION_FAILED));
    }

    private static DeletableGroupResult result(String group, Errors error) {
        return new DeletableGroupResult().setGroupId(group).setErrorCode(error.code());
    }
}
