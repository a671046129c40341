package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupResponse.Left;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;

/** LeaveGroup: removes one member or, from version 3, several (KIP-345). */
record LeaveGroupHandler(GroupService service) {
    private static final short FIRST_BATCHED_VERSION = 3;

    HandlerReply handle(LeaveGroupRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        boolean batched = call.version() >= FIRST_BATCHED_VERSION;
        List<LeavingMember> leavers = batched
                ? request.members().stream()
                        .map(member ->
                                new LeavingMember(member.memberId(), Optional.ofNullable(member.groupInstanceId())))
                        .toList()
                : List.of(new LeavingMember(request.memberId(), Optional.empty()));
        return service.response(
                new LeaveGroup(request.groupId(), leavers),
                GroupService.TIMEOUT_MS,
                left -> batched
                        ? new LeaveGroupResponseData().setMembers(members(request.members(), left))
                        : new LeaveGroupResponseData()
                                .setErrorCode(GroupService.code(left.results().getFirst())),
                (error, detail) -> new LeaveGroupResponseData().setErrorCode(error.code()));
    }

    private static List<MemberResponse> members(List<MemberIdentity> asked, Left left) {
        List<MemberResponse> responses = new ArrayList<>(asked.size());
        for (int i = 0; i < asked.size(); i++) {
            responses.add(new MemberResponse()
                    .setMemberId(asked.get(i).memberId())
                    .setGroupInstanceId(asked.get(i).groupInstanceId())
                    .setErrorCode(GroupService.code(left.results().get(i))));
        }
        return responses;
    }
}
