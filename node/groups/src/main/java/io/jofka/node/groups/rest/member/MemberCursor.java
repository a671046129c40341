package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.UuidBytes;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.PackedPositions;
import io.jofka.node.rest.data.exchange.TokenCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The state of a REST member that its coordinator does not keep, encoded as text that any node can read.
 *
 * @param epoch the last member epoch received
 * @param turn index of the position to read first; advances with every page, so that no partition starves
 * @param positions grouped by topic
 */
record MemberCursor(int epoch, int turn, OffsetResetPolicy reset, List<At> positions) {
    /** Kind 1 is the cursor of readers without a group. */
    private static final byte KIND = 2;
    /** The same content with packed positions. */
    private static final byte PACKED = 3;

    private static final int MAX_POSITIONS = 20_000;
    private static final int MARK_BITS = 2;

    MemberCursor {
        positions = List.copyOf(positions);
    }

    /** @param offset offset of the next record to return */
    record At(TopicPartition partition, CommitPosition mark, long offset) {}

    String encode(MemberId memberId) {
        Map<UUID, List<At>> topics = new LinkedHashMap<>();
        positions.forEach(at -> topics.computeIfAbsent(at.partition().topicId(), _ -> new ArrayList<>())
                .add(at));
        boolean packed = positions.size() >= PackedPositions.MIN;
        ByteBuffer out = ByteBuffer.allocate(32 + topics.size() * 64 + PackedPositions.maxBytes(positions.size()));
        out.put(packed ? PACKED : KIND);
        out.putInt(memberId.cursorHash());
        TokenCodec.putVarlong(out, epoch);
        TokenCodec.putVarlong(out, turn);
        out.put((byte) reset.code);
        TokenCodec.putVarlong(out, topics.size());
        topics.forEach((id, list) -> {
            UuidBytes.put(out, id);
            if (packed) {
                packed(list).write(out);
                return;
            }
            TokenCodec.putVarlong(out, list.size());
            for (At at : list) {
                TokenCodec.putVarlong(out, (long) at.partition().partition() << MARK_BITS | at.mark().code);
                TokenCodec.putVarlong(out, at.offset());
            }
        });
        String text = TokenCodec.encode(out);
        if (!TokenCodec.fits(text)) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The member has " + positions.size() + " partitions, more than a cursor can hold; add members"
                            + " to the group.");
        }
        return text;
    }

    private static PackedPositions packed(List<At> list) {
        PackedPositions all = new PackedPositions(list.size());
        list.stream()
                .sorted(Comparator.comparingInt(at -> at.partition().partition()))
                .forEach(at -> all.add(at.partition().partition(), at.mark().code, at.offset()));
        return all;
    }

    /** Throws a problem if the text is not a cursor of this member. */
    static MemberCursor decode(String text, MemberId memberId, String pointer) {
        return TokenCodec.read(text, KIND, in -> read(in, memberId, pointer, false))
                .or(() -> TokenCodec.read(text, PACKED, in -> read(in, memberId, pointer, true)))
                .orElseThrow(() -> ProblemException.at(
                        Fault.INVALID_PARAMETER,
                        pointer,
                        "The value is not the cursor of a group member, or is incomplete."));
    }

    private static MemberCursor read(ByteBuffer in, MemberId memberId, String pointer, boolean packed) {
        if (in.getInt() != memberId.cursorHash()) {
            throw ProblemException.at(
                    Fault.INVALID_PARAMETER,
                    pointer,
                    "The cursor belongs to another member; use this member's own cursor.");
        }
        int epoch = TokenCodec.readVarint(in);
        int turn = TokenCodec.readVarint(in);
        OffsetResetPolicy reset = OffsetResetPolicy.of(in.get());
        int topics = TokenCodec.readVarint(in);
        List<At> all = new ArrayList<>();
        for (int i = 0; i < topics; i++) {
            UUID id = UuidBytes.get(in);
            if (packed) {
                PackedPositions its = PackedPositions.read(in, MAX_POSITIONS - all.size());
                for (int j = 0; j < its.size(); j++) {
                    all.add(new At(
                            new TopicPartition(id, its.partition(j)), CommitPosition.of(its.mark(j)), its.offset(j)));
                }
                continue;
            }
            int count = TokenCodec.readVarint(in);
            if (count > MAX_POSITIONS - all.size()) {
                throw new IllegalArgumentException("not a valid cursor");
            }
            for (int j = 0; j < count; j++) {
                long place = TokenCodec.readVarlong(in);
                CommitPosition mark = CommitPosition.of((int) (place & ((1 << MARK_BITS) - 1)));
                all.add(new At(
                        new TopicPartition(id, Math.toIntExact(place >>> MARK_BITS)),
                        mark,
                        TokenCodec.readVarlong(in)));
            }
        }
        return new MemberCursor(epoch, turn, reset, all);
    }
}
