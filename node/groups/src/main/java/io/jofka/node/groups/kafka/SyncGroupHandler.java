package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.GroupErrors;
import io.jofka.node.shard.ImmutableBytes;
import java.util.Optional;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** SyncGroup: answered when the group leader has sent the assignment. */
record SyncGroupHandler(GroupService service) {
    private static final short FIRST_VERSION_WITH_PROTOCOL = 5;

    HandlerReply handle(SyncGroupRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        if (call.version() >= FIRST_VERSION_WITH_PROTOCOL
                && (request.protocolType() == null || request.protocolName() == null)) {
            return new HandlerReply.Now(rejected(Errors.INCONSISTENT_GROUP_PROTOCOL));
        }
        SyncGroup sync = new SyncGroup(
                request.groupId(),
                request.memberId(),
                request.generationId(),
                Optional.ofNullable(request.groupInstanceId()),
                Optional.ofNullable(request.protocolType()),
                Optional.ofNullable(request.protocolName()),
                request.assignments().stream()
                        .map(one -> new MemberAssignment(one.memberId(), ImmutableBytes.copyOf(one.assignment())))
                        .toList());
        return service.response(
                sync,
                GroupService.TIMEOUT_MS,
                synced -> new SyncGroupResponseData()
                        .setProtocolType(synced.protocolType())
                        .setProtocolName(synced.protocol())
                        .setAssignment(synced.assignment().toArray()),
                (error, detail) -> rejected(GroupErrors.replaceIfUnavailable(error, Errors.REBALANCE_IN_PROGRESS)));
    }

    private static SyncGroupResponseData rejected(Errors error) {
        return new SyncGroupResponseData().setErrorCode(error.code());
    }
}
