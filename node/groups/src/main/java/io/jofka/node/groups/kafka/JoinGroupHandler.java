package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.RandomSource;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.shard.ImmutableBytes;
import java.util.Optional;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * JoinGroup: answered when the new generation starts, which can take as long as the slowest member's rebalance timeout.
 *
 * @param longestMs time after which a waiting member is asked to rejoin, because the connection closes if a
 *     response is overdue
 */
record JoinGroupHandler(GroupService service, RandomSource random, int longestMs) {
    private static final short FIRST_VERSION_WITH_KNOWN_IDS = 4;
    private static final short FIRST_VERSION_WITHOUT_PROTOCOL = 7;
    private static final short FIRST_VERSION_WITH_SKIP = 9;
    private static final int GRACE_MS = 5_000;

    HandlerReply handle(JoinGroupRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        // Before version 1, the session timeout is also the rebalance timeout.
        int rebalanceMs = request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
        Optional<String> instance = Optional.ofNullable(request.groupInstanceId());
        String fresh = instance.orElse(call.clientId()) + "-" + random.nextUuid();
        JoinGroup join = new JoinGroup(
                request.groupId(),
                request.memberId(),
                fresh,
                call.version() >= FIRST_VERSION_WITH_KNOWN_IDS && instance.isEmpty(),
                instance,
                request.sessionTimeoutMs(),
                rebalanceMs,
                request.protocolType(),
                request.protocols().stream()
                        .map(protocol -> new Protocol(protocol.name(), ImmutableBytes.copyOf(protocol.metadata())))
                        .toList(),
                GroupService.client(call));
        int timeoutMs = Math.clamp((long) rebalanceMs + GRACE_MS, GRACE_MS, longestMs);
        return service.response(
                join,
                timeoutMs,
                joined -> joined(joined, call.version()),
                (error, detail) -> new JoinGroupResponseData()
                        .setErrorCode(GroupErrors.replaceIfUnavailable(error, Errors.NOT_COORDINATOR)
                                .code())
                        .setGenerationId(-1)
                        .setProtocolName(call.version() >= FIRST_VERSION_WITHOUT_PROTOCOL ? null : "")
                        .setMemberId(error == Errors.MEMBER_ID_REQUIRED ? fresh : request.memberId()));
    }

    private static JoinGroupResponseData joined(Joined joined, short version) {
        JoinGroupResponseData response = new JoinGroupResponseData()
                .setGenerationId(joined.generation())
                .setProtocolType(joined.protocolType())
                .setProtocolName(joined.protocol())
                .setMemberId(joined.member());
        if (joined.skipAssignment() && version < FIRST_VERSION_WITH_SKIP) {
            // a client that does not know that it leads computes no assignment
            return response.setLeader(joined.formerLeader().orElseThrow());
        }
        return response.setLeader(joined.leader())
                .setSkipAssignment(joined.skipAssignment())
                .setMembers(joined.members().stream()
                        .map(member -> new JoinGroupResponseMember()
                                .setMemberId(member.member())
                                .setGroupInstanceId(member.instance().orElse(null))
                                .setMetadata(member.metadata().toArray()))
                        .toList());
    }
}
