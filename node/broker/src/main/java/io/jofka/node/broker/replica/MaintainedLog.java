package io.jofka.node.broker.replica;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The open log of a leader or follower, for work in the background.
 *
 * @param maintain runs work unless other maintenance is running or the log is closing
 * @param isClosing whether running work should end
 */
record MaintainedLog(TopicPartition partition, Log log, Consumer<Consumer<Log>> maintain, BooleanSupplier isClosing) {
    static Stream<MaintainedLog> all(LeaderReplicas leaders, FollowerReplicas followers) {
        return Stream.concat(
                leaders.open().stream()
                        .filter(leader -> leader.offline() == null)
                        .map(MaintainedLog::of),
                followers.all().stream().flatMap(MaintainedLog::of));
    }

    static MaintainedLog of(LeaderReplica leader) {
        return new MaintainedLog(leader.partition(), leader.log(), leader::maintain, () -> leader.offline() != null);
    }

    private static Stream<MaintainedLog> of(FollowerReplica follower) {
        FollowerLog stored = follower.followerLog();
        return Stream.ofNullable(stored.writable())
                .map(log -> new MaintainedLog(follower.partition(), log, stored::maintain, stored::isClosed));
    }
}
