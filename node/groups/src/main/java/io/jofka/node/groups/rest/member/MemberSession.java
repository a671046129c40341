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
    private final Map<TopicPartition, Spot> spots = new LinkedHashMap<>();
    private int epoch;
    private int turn;
    private PartitionSet assigned = PartitionSet.NONE;
    private PartitionSet revoked = PartitionSet.NONE;

    /** A position and whether it has to be committed. */
    private static final class Spot {
        private final Position position;
        private CommitPosition mark;
        private long markedAt;

        Spot(Position position, CommitPosition mark) {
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
        spots.keySet().retainAll(assigned.toList());
    }

    /** Gives these partitions up, so that the next heartbeat does not report them. */
    void release(TopicPartitions released) {
        Set<Integer> numbers = Set.copyOf(released.partitions());
        spots.values()
                .removeIf(spot -> spot.position.topic().equals(released.topic())
                        && numbers.contains(spot.position.partition().partition()));
    }

    /** A member that has seen an empty log misses what is deleted from now on. */
    void sawEnd(Position position) {
        Spot spot = spots.get(position.partition());
        if (spot != null && spot.mark() == CommitPosition.FRESH) {
            spot.mark(CommitPosition.KEPT);
        }
    }

    /** Partitions with a position. */
    PartitionSet partitions() {
        return PartitionSet.of(spots.keySet());
    }

    void put(String topic, TopicPartition partition, CommitPosition mark, long offset) {
        spots.put(partition, new Spot(new Position(topic, partition, offset), mark));
    }

    /** Sets a position explicitly. The next commit includes it even if it is lower than the committed offset. */
    void set(TopicPartition partition, long offset) {
        Spot spot = spots.get(partition);
        if (spot != null) {
            spot.position.moveTo(offset);
            spot.mark(CommitPosition.SET);
        }
    }

    boolean isFresh(Position position) {
        Spot spot = spots.get(position.partition());
        return spot != null && spot.mark == CommitPosition.FRESH;
    }

    /** Positions in all assigned partitions. */
    List<Position> positions() {
        List<Position> all = new ArrayList<>(spots.size());
        for (Spot spot : spots.values()) {
            if (assigned.contains(spot.position.partition())) {
                all.add(spot.position);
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
        spots.forEach((partition, spot) -> {
            if (spot.mark() == CommitPosition.AHEAD || spot.mark() == CommitPosition.SET) {
                offsets.add(new NewOffset(partition, spot.position.next(), OptionalInt.empty(), ""));
            }
        });
        return offsets;
    }

    /** Whether a commit may have to lower an offset. */
    boolean isSet() {
        return spots.values().stream().anyMatch(spot -> spot.mark() == CommitPosition.SET);
    }

    /** Marks these offsets as committed. */
    void committed(List<NewOffset> offsets) {
        for (NewOffset offset : offsets) {
            Spot spot = spots.get(offset.partition());
            if (spot != null && spot.position.next() == offset.offset()) {
                spot.mark(CommitPosition.KEPT);
            }
        }
    }

    String cursor() {
        List<At> all = new ArrayList<>(spots.size());
        spots.forEach((partition, spot) -> all.add(new At(partition, spot.mark(), spot.position.next())));
        return new MemberCursor(epoch, turn, reset, all).encode(memberId);
    }

    /** The assigned partitions whose start position is not known yet. */
    PartitionSet withoutPosition() {
        return assigned().minus(partitions());
    }
}
