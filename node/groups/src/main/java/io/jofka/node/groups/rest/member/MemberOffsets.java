package io.jofka.node.groups.rest.member;

import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.metadata.ClusterImage;
import java.util.List;

/** What a member has read according to its cursor but not committed. */
public record MemberOffsets(int memberEpoch, List<NewOffset> offsets) {
    /** Throws a problem if the text is not a cursor of this member. */
    public static MemberOffsets of(MemberId memberId, String cursor, String pointer, ClusterImage image) {
        MemberSession session = MemberSession.of(memberId, MemberCursor.decode(cursor, memberId, pointer), image);
        return new MemberOffsets(session.epoch(), session.uncommitted());
    }
}
