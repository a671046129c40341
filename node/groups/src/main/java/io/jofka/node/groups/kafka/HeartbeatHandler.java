package io.jofka.node.groups.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.Optional;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;

/** Heartbeat of a member of a classic group. */
record HeartbeatHandler(GroupService service) {
    HandlerReply handle(HeartbeatRequestData request, RequestContext call) {
        call.require(ResourceType.GROUP, request.groupId());
        ClassicHeartbeat heartbeat = new ClassicHeartbeat(
                request.groupId(),
                request.memberId(),
                request.generationId(),
                Optional.ofNullable(request.groupInstanceId()));
        return service.response(
                heartbeat,
                GroupService.TIMEOUT_MS,
                _ -> new HeartbeatResponseData(),
                (error, detail) -> new HeartbeatResponseData().setErrorCode(error.code()));
    }
}
