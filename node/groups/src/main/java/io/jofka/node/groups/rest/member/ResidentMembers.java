package io.jofka.node.groups.rest.member;

import io.jofka.node.broker.FetchService;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.server.Platform;
import java.util.List;

/** Creates {@link ResidentMember}s. Thread-safe. */
public final class ResidentMembers {
    /** The values of {@code reset}. */
    public static final List<String> RESET_POLICIES = OffsetResetPolicy.NAMES;

    private final MemberReader reader;

    public ResidentMembers(Platform platform, ConsumerGroups groups) {
        FetchService log = platform.partitions().fetch();
        MemberCalls calls = new MemberCalls(
                new GroupCalls(groups),
                platform.images(),
                new StartPositions(platform.images(), platform.partitions().offsets()),
                platform.clock());
        this.reader = new MemberReader(
                MultiPartitionReader.of(platform.data(), log), calls, new InterruptibleFetch(log), platform.clock());
    }

    /**
     * A reader without partitions, which has not joined the group. Throws a problem if the group is a queue.
     *
     * @param clientAddress shown in descriptions of the group
     */
    public ResidentMember create(MemberId memberId, String reset, boolean commitsAutomatically, String clientAddress) {
        reader.calls().requireConsumerGroup(memberId.group());
        return new ResidentMember(
                reader, memberId, OffsetResetPolicy.named(reset), commitsAutomatically, Client.rest(clientAddress));
    }
}
