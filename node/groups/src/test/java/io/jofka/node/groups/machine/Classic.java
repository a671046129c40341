package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupResponse.JoinedMember;
import io.jofka.node.shard.ImmutableBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A member of the classic protocol whose metadata and assignments are plain texts. */
final class Classic {
    private final Coordinator coordinator;
    private final String fresh;
    private final Optional<String> instance;
    String id = "";
    int generation = -1;
    String type = "work";
    List<Protocol> protocols = protocols("even");
    int sessionMs = 10_000;

    Classic(Coordinator coordinator, String fresh, Optional<String> instance) {
        this.coordinator = coordinator;
        this.fresh = fresh;
        this.instance = instance;
    }

    static ImmutableBytes bytes(String text) {
        return ImmutableBytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(ImmutableBytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.UTF_8);
    }

    static List<Protocol> protocols(String... names) {
        return Arrays.stream(names)
                .map(name -> new Protocol(name, bytes("metadata of " + name)))
                .toList();
    }

    JoinGroup joinRequest() {
        return new JoinGroup(
                "g", id, fresh, true, instance, sessionMs, 20_000, type, protocols, new Client("client", "/::1"));
    }

    /** Asks to join, the second time with the id where one is asked for; gives the ticket that waits. */
    int join() {
        int ticket = coordinator.send(joinRequest());
        if (id.isEmpty() && instance.isEmpty()) {
            if (coordinator.rejection(ticket, joinRequest()) != Fault.MEMBER_ID_REQUIRED) {
                return ticket;
            }
            id = fresh;
            return coordinator.send(joinRequest());
        }
        return ticket;
    }

    Joined joined(int ticket) {
        Joined joined = coordinator.response(ticket, joinRequest());
        id = joined.member();
        generation = joined.generation();
        return joined;
    }

    SyncGroup syncRequest(List<JoinedMember> members) {
        return new SyncGroup(
                "g",
                id,
                generation,
                instance,
                Optional.of(type),
                Optional.empty(),
                members.stream()
                        .map(member -> new MemberAssignment(
                                member.member(), bytes("part of " + member.member() + " in " + generation)))
                        .toList());
    }

    /** Asks for its assignment, as a leader with everybody's; gives the ticket. */
    int sync(List<JoinedMember> members) {
        return coordinator.send(syncRequest(members));
    }

    String synced(int ticket) {
        return text(coordinator.response(ticket, syncRequest(List.of())).assignment());
    }

    ClassicHeartbeat beat() {
        return new ClassicHeartbeat("g", id, generation, instance);
    }

    LeaveGroup leave() {
        return new LeaveGroup("g", List.of(new LeavingMember(id, instance)));
    }
}
