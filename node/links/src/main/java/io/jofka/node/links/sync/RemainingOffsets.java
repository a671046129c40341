package io.jofka.node.links.sync;

import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.TopicCopy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The offsets of groups in the copies that a planned promotion leaves as they are. An application whose results are promoted may read
 * its input from these, and would write its last results again if its offsets were a round old. Blocks.
 */
record RemainingOffsets(LinkContext context, LinkRow link, SourceAdmin source) {
    private static final int POLLS = 25;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Copies them as a round does, and returns the obstacles. */
    List<String> copy(PromotionCheck check, boolean dryRun) {
        Set<String> promoted = check.copies().stream().map(TopicCopy::name).collect(Collectors.toSet());
        List<TopicCopy> copies = LinkRows.copies(context.image(), link.getName()).stream()
                .filter(copy -> copy.isFollowing() && !promoted.contains(copy.name()))
                .toList();
        if (copies.isEmpty() || link.getGroupsCount() == 0) {
            return List.of();
        }
        Optional<OffsetSnapshot> taken = OffsetSnapshot.take(context, link, source, check.source(), copies);
        if (taken.isEmpty()) {
            return List.of(OffsetSnapshot.NO_LEADER);
        }
        OffsetSnapshot snapshot = taken.get();
        Set<String> names = copies.stream().map(TopicCopy::name).collect(Collectors.toSet());
        if (PromotionCheck.within(names, snapshot.offsets()).isEmpty()) {
            return List.of();
        }
        var local = context.offsetsOf(copies);
        for (int poll = 0; poll < POLLS && !snapshot.isReached(local); poll++) {
            LockSupport.parkNanos(POLL_NANOS);
            local = context.offsetsOf(copies);
        }
        return snapshot.isReached(local)
                ? new GroupSync(context, link, copies, local)
                        .run(snapshot.offsets(), GroupSync.Mode.FOLLOW, dryRun)
                        .errors()
                : snapshot.obstacles(local);
    }
}
