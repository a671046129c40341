package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupAnswer.Listed;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;

/**
 * ListGroups: lists the groups that this node coordinates; clients ask every node. Unknown filter values match nothing.
 */
record ListGroupsHandler(GroupService service) {
    HandlerReply handle(ListGroupsRequestData request, RequestContext call) {
        return new HandlerReply.Later(service.groups()
                .listHere(new ListGroups(Set.of(), Set.of()), GroupService.TIMEOUT_MS)
                .thenApply(outcome -> new HandlerReply.Now(GroupService.map(
                        outcome,
                        listing -> new ListGroupsResponseData()
                                .setGroups(listing.groups().stream()
                                        .filter(group -> matches(request, group)
                                                && call.shows(ResourceType.GROUP, group.group()))
                                        .map(ListGroupsHandler::listed)
                                        .toList()),
                        (error, detail) -> new ListGroupsResponseData().setErrorCode(error.code())))));
    }

    private static boolean matches(ListGroupsRequestData request, Listed group) {
        return matches(request.statesFilter().stream().map(String::trim).toList(), GroupNames.of(group.state()))
                && matches(request.typesFilter(), GroupNames.of(group.type()));
    }

    private static boolean matches(List<String> wanted, String word) {
        return wanted.isEmpty() || wanted.stream().anyMatch(one -> GroupNames.same(one, word));
    }

    private static ListedGroup listed(Listed group) {
        return new ListedGroup()
                .setGroupId(group.group())
                .setProtocolType(group.protocolType())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupType(GroupNames.of(group.type()));
    }
}
