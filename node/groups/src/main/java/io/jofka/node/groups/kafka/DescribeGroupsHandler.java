package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AuthorizedOperations;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeGroups: describes classic groups. A group that does not exist or has another type is reported as dead; newer
 * clients also get an error.
 */
record DescribeGroupsHandler(GroupService service) {
    private static final short FIRST_VERSION_WITH_NOT_FOUND = 6;

    HandlerReply handle(DescribeGroupsRequestData request, RequestContext call) {
        return HandlerReply.combine(
                request.groups().stream()
                        .map(group -> describe(group, request.includeAuthorizedOperations(), call))
                        .toList(),
                groups -> new DescribeGroupsResponseData().setGroups(groups));
    }

    private CompletableFuture<DescribedGroup> describe(String group, boolean withOperations, RequestContext call) {
        if (!call.permits(ResourceType.GROUP, group)) {
            return CompletableFuture.completedFuture(rejected(group, Errors.GROUP_AUTHORIZATION_FAILED));
        }
        return service.groups()
                .ask(new DescribeGroup(group), GroupService.TIMEOUT_MS)
                .thenApply(outcome -> GroupService.map(
                        outcome,
                        found -> found.type() == GroupType.CLASSIC
                                ? described(found)
                                : missing(group, "Group " + group + " is not a classic group.", call.version()),
                        (error, detail) -> error == Errors.GROUP_ID_NOT_FOUND
                                ? missing(group, detail, call.version())
                                : rejected(group, error)))
                .thenApply(described -> described.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                        withOperations && described.errorCode() == Errors.NONE.code(), call, group)));
    }

    private static DescribedGroup rejected(String group, Errors error) {
        return new DescribedGroup().setGroupId(group).setErrorCode(error.code());
    }

    private static DescribedGroup missing(String group, String detail, short version) {
        DescribedGroup dead = new DescribedGroup().setGroupId(group).setGroupState(GroupNames.DEAD);
        return version < FIRST_VERSION_WITH_NOT_FOUND
                ? dead
                : dead.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage(detail);
    }

    /** During a rebalance, the assignor and the members' metadata are left out. */
    private static DescribedGroup described(Description group) {
        boolean stable = group.state() == GroupState.STABLE;
        return new DescribedGroup()
                .setGroupId(group.group())
                .setGroupState(GroupNames.of(group.state()))
                .setProtocolType(group.protocolType())
                .setProtocolData(stable ? group.protocol() : "")
                .setMembers(group.members().stream()
                        .map(member -> stable
                                ? member(member)
                                        .setMemberMetadata(member.metadata().toArray())
                                : member(member))
                        .toList());
    }

    private static DescribedGroupMember member(MemberDescription member) {
        return new DescribedGroupMember()
                .setMemberId(member.member())
                .setGroupInstanceId(member.instance().orElse(null))
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setMemberAssignment(member.assignment().toArray());
    }
}
