package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.coordinator.OtherGroups;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
                .thenCombine(
                        service.groups().others().listHere(),
                        (own, others) -> own.flatMap(listing -> others.map(more -> Stream.concat(
                                        listing.groups().stream().map(ListGroupsHandler::listed),
                                        more.stream().map(ListGroupsHandler::listed))
                                .filter(group ->
                                        matches(request, group) && call.isVisible(ResourceType.GROUP, group.groupId()))
                                .toList())))
                .thenApply(outcome -> new HandlerReply.Now(
                        switch (outcome) {
                            case Outcome.Ok<List<ListedGroup>> ok -> new ListGroupsResponseData().setGroups(ok.value());
                            case Outcome.Rejected<?> no ->
                                new ListGroupsResponseData()
                                        .setErrorCode(GroupErrors.of(no.fault()).code());
                        })));
    }

    private static boolean matches(ListGroupsRequestData request, ListedGroup group) {
        return matches(request.statesFilter().stream().map(String::trim).toList(), group.groupState())
                && matches(request.typesFilter(), group.groupType());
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

    private static ListedGroup listed(OtherGroups.Entry group) {
        return new ListedGroup()
                .setGroupId(group.name())
                .setProtocolType(group.type())
                .setGroupState(GroupNames.of(group.state()))
                .setGroupType(group.type());
    }
}
