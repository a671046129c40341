package io.jofka.node.links.machine;

import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.links.proto.MovedGroupRow;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The rules for the groups that a link selects. Pure. */
public final class GroupRules {
    private GroupRules() {}

    /**
     * An offset beyond the end of the copy would skip the records that get those offsets after a failover. One below its start stays, so
     * that the group is told about the records that were deleted before it read them.
     */
    public static long limit(long committedAtSource, long start, long highWatermark) {
        return Math.min(committedAtSource, Math.max(start, highWatermark));
    }

    /**
     * A group belongs to the source until it is promoted, or has had a member or a commit here. Unless it was promoted, it goes back to the
     * source when its offsets are deleted here.
     *
     * @param hasHadMembers since the link has last set its offsets
     * @return the row that the group is to have; empty if it belongs to the source
     */
    public static Optional<MovedGroupRow> owner(
            Optional<MovedGroupRow> stored, OffsetPlan.Local here, BooleanSupplier hasHadMembers, boolean isRehearsal) {
        if (here.offsets().isEmpty() && !here.hasMembers()) {
            return stored.filter(row -> row.getReason() == MovedGroupRow.Reason.PROMOTED);
        } else if (stored.isPresent()
                || !(here.hasMembers() || !here.own().isEmpty() || hasHadMembers.getAsBoolean())) {
            return stored;
        }
        return Optional.of(MovedGroupRow.newBuilder()
                .setReason(isRehearsal ? MovedGroupRow.Reason.HAS_RUN_IN_REHEARSAL : MovedGroupRow.Reason.HAS_RUN)
                .build());
    }
}
