package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.ProblemException;

/** Tells all nodes that a planned promotion is in progress. It expires by itself, in case the promoting node fails. Not thread-safe. */
final class Announcement implements AutoCloseable {
    /** For the last steps of a promotion. */
    private static final long GRACE_MS = 60_000;

    private final LinkContext context;
    private final String link;
    private final long deadlineMs;
    private long untilMs;

    /** @param deadlineMs the wall time until which the promotion waits for the source */
    Announcement(LinkContext context, String link, long deadlineMs) {
        this.context = context;
        this.link = link;
        this.deadlineMs = deadlineMs;
    }

    void renew() {
        untilMs = Math.max(deadlineMs, context.wallMs()) + GRACE_MS;
        context.table().changeLink(link, row -> row.setPromotingUntilMs(untilMs));
    }

    /** Throws unless it has been in force since it was renewed. */
    void require(ClusterImage image) {
        if (LinkTable.require(image, link).getPromotingUntilMs() != untilMs || untilMs <= context.wallMs()) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED,
                    "Nothing was promoted. Another promotion of the link has begun, or the source took too long to answer.");
        }
    }

    @Override
    public void close() {
        context.table()
                .change((image, rows) -> LinkRows.link(image, link)
                        .filter(row -> row.getPromotingUntilMs() == untilMs)
                        .ifPresent(row -> rows.put(
                                LinkRows.linkKey(link),
                                row.toBuilder().clearPromotingUntilMs().build())));
    }
}
