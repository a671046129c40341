package io.jofka.node.groups.rest.member;

import io.jofka.api.model.TopicPartitions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.rest.member.MemberCursor.At;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.records.read.Position;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** The state of a member during one of its requests. Created from a cursor and returned as one. Not thread-safe. */
final class MemberSession {
    private final MemberId memberId;
    private final OffsetResetPolicy reset;
    private final Map<TopicPartition, TrackedPosition> trackedPositions = new LinkedHashMap<>();
    private int epoch;
    private int turn;
    private PartitionSet assigned = PartitionSet.NONE;
    private PartitionSet revoked = PartitionSet.NONE;

    /** A position and whether it has to be committed. */
    private static final class TrackedPosition {
        private final Position position;
        private CommitPosition mark;
        private long markedAt;

        TrackedPosition(Position position, CommitPosition mark) {
            this.position = position;
            this.mark = mark;
            this.markedAt = position.next();
        }

        CommitPosition mark() {
            return position.next() == markedAt || mark == CommitPosition.SET ? mark : CommitPosition.AHEAD;
        }

        void mark(CommitPosition now) {
            mark = now;
            markedAt = position.next();
        }
    }

    MemberSession(MemberId memberId, int epoch, OffsetResetPolicy reset) {
        this.memberId = memberId;
        this.epoch = epoch;
        this.reset = reset;
    }

    /** Restores the state from a cursor, without positions in deleted topics. */
    static MemberSession of(MemberId memberId, MemberCursor cursor, ClusterImage image) {
        MemberSession session = new MemberSession(memberId, cursor.epoch(), cursor.reset());
        session.turn = cursor.turn();
        for (At at : cursor.positions()) {
            image.topic(at.partition().topicId())
                    .ifPresent(topic -> session.put(topic.name(), at.partition(), at.mark(), at.offset()));
        }
        session.assigned = session.partitions();
        return session;
    }

    /** The session of a reader that chooses its partitions itself, and uses the group only for its offsets. */
    static MemberSession standalone(MemberId memberId, OffsetResetPolicy reset) {
        return new MemberSession(memberId, -1, reset);
    }

    /** False if it is {@link #standalone}. */
    boolean isMember() {
        return epoch >= 0;
    }

    /** Takes over the positions of an earlier session in the partitions that are assigned now. */
    void inherit(MemberSession earlier) {
        earlier.trackedPositions.forEach((partition, tracked) -> {
            if (assigned.contains(partition)) {
                trackedPositions.put(partition, tracked);
            }
        });
    }

    MemberId memberId() {
        return memberId;
    }

    OffsetResetPolicy reset() {
        return reset;
    }

    int epoch() {
        return epoch;
    }

    void epoch(int now) {
        epoch = now;
    }

    /** The current assignment, including partitions without a position. */
    PartitionSet assigned() {
        return assigned;
    }

    void assigned(PartitionSet now) {
        revoked = revoked.plus(partitions()).minus(now);
        assigned = now;
    }

    /** Partitions that the member had in the cursor of this request but has since lost. */
    PartitionSet revoked() {
        return revoked;
    }

    /** Removes positions in partitions that are no longer assigned. */
    void dropRevoked() {
        trackedPositions.keySet().retainAll(assigned.toList());
    }

    /** Gives these partitions up, so that the next heartbeat does not report them. */
    void release(TopicPartitions released) {
        Set<Integer> numbers = Set.copyOf(released.partitions());
        trackedPositions
                .values()
                .removeIf(tracked -> tracked.position.topic().equals(released.topic())
                        && numbers.contains(tracked.position.partition().partition()));
    }

    /** Notes that the member has reached the log end, so that records deleted from now on are reported as missed. */
    void sawEnd(Position position) {
        TrackedPosition tracked = trackedPositions.get(position.partition());
        if (tracked != null && tracked.mark() == CommitPosition.FRESH) {
            tracked.mark(CommitPosition.KEPT);
        }
    }

    /** Partitions with a position. */
    PartitionSet partitions() {
        return PartitionSet.of(trackedPositions.keySet());
    }

    void put(String topic, TopicPartition partition, CommitPosition mark, long offset) {
        trackedPositions.put(partition, new TrackedPosition(new Position(topic, partition, offset), mark));
    }

    /** Sets a position explicitly. The next commit includes it even if it is lower than the committed offset. */
    void set(TopicPartition partition, long offset) {
        TrackedPosition tracked = trackedPositions.get(partition);
        if (tracked != null) {
            tracked.position.moveTo(offset);
            tracked.mark(CommitPosition.SET);
        }
    }

    boolean isFresh(Position position) {
        TrackedPosition tracked = trackedPositions.get(position.partition());
        return tracked != null && tracked.mark == CommitPosition.FRESH;
    }

    /** Positions in all assigned partitions. */
    List<Position> positions() {
        List<Position> all = new ArrayList<>(trackedPositions.size());
        for (TrackedPosition tracked : trackedPositions.values()) {
            if (assigned.contains(tracked.position.partition())) {
                all.add(tracked.position);
            }
        }
        return all;
    }

    /** The positions to read from, starting with a different one each time. */
    List<Position> rotatedPositions() {
        List<Position> all = positions();
        if (all.isEmpty()) {
            return all;
        }
        int first = turn % all.size();
        turn = (first + 1) % all.size();
        return Position.rotate(all, first);
    }

    /** The offsets that the next commit must include. */
    List<NewOffset> uncommitted() {
        List<NewOffset> offsets = new ArrayList<>();
        trackedPositions.forEach((partition, tracked) -> {
            if (tracked.mark() == CommitPosition.AHEAD || tracked.mark() == CommitPosition.SET) {
                offsets.add(new NewOffset(partition, tracked.position.next(), OptionalInt.empty(), ""));
            }
        });
        return offsets;
    }

    /** Whether a commit may have to lower an offset. */
    boolean hasExplicitPosition() {
        return trackedPositions.values().stream().anyMatch(tracked -> tracked.mark() == CommitPosition.SET);
    }

    /** Whether a partition that is no longer assigned has an explicit position that is not committed. */
    boolean hasExplicitRevokedPosition() {
        return trackedPositions.values().stream()
                .anyMatch(tracked ->
                        tracked.mark() == CommitPosition.SET && !assigned.contains(tracked.position.partition()));
    }

    /** Marks these offsets as committed. */
    void committed(List<NewOffset> offsets) {
        for (NewOffset offset : offsets) {
            TrackedPosition tracked = trackedPositions.get(offset.partition());
            if (tracked != null && tracked.position.next() == offset.offset()) {
                tracked.mark(CommitPosition.KEPT);
            }
        }
    }

    String cursor() {
        List<At> all = new ArrayList<>(trackedPositions.size());
        trackedPositions.forEach(
                (partition, tracked) -> all.add(new At(partition, tracked.mark(), tracked.position.next())));
        return new MemberCursor(epoch, turn, reset, all).encode(memberId);
    }

    /** The assigned partitions whose start position is not known yet. */
    PartitionSet withoutPosition() {
        return assigned().minus(partitions());
    }
}
