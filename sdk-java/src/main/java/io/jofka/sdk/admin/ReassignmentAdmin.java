package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.BalanceSpec;
import io.jofka.api.model.BalanceStatus;
import io.jofka.api.model.Reassignment;
import io.jofka.api.model.ReassignmentPage;
import io.jofka.api.model.ReassignmentSpec;
import io.jofka.api.model.TopicPins;
import io.jofka.api.model.TopicPinsPage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Moves replicas between nodes. See {@link Admin} for what all calls have in common. */
public final class ReassignmentAdmin {
    private static final String MOVES = "/reassignments";

    private final AdminRequests calls;

    ReassignmentAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns the reassignments in progress. */
    public List<Reassignment> list() {
        return calls.getAllPages(
                ReassignmentPage.class, MOVES, ReassignmentPage::items, ReassignmentPage::nextPageToken);
    }

    /** Starts the given moves, or those that a strategy chooses. Returns the first of them and their number. */
    public ReassignmentPage create(ReassignmentSpec moves) {
        return calls.change(ReassignmentPage.class, "POST", MOVES, moves);
    }

    public ReassignmentPage plan(ReassignmentSpec moves) {
        return calls.change(ReassignmentPage.class, "POST", "/reassignments?dryRun=true", moves);
    }

    /** Returns the balancer's mode and state, and the moves that it proposes. */
    public BalanceStatus balancer() {
        return calls.get(BalanceStatus.class, "/balance");
    }

    /** Sets the balancer's mode: auto, propose, off, or default for that of the nodes' settings. */
    public void setBalancerMode(String mode) {
        calls.change("PUT", "/balance", new BalanceSpec(mode));
    }

    /** Returns the partitions that the balancer does not move. */
    public List<TopicPins> pins() {
        return calls.getAllPages(
                TopicPinsPage.class, "/balance/pins", TopicPinsPage::items, TopicPinsPage::nextPageToken);
    }

    /** Keeps the balancer from moving a partition or, with null, all current partitions of the topic. */
    public void pin(String topic, @Nullable Integer partition) {
        calls.change("PUT", pinPath(topic, partition), null);
    }

    /** Undoes {@link #pin}. */
    public void release(String topic, @Nullable Integer partition) {
        calls.change("DELETE", pinPath(topic, partition), null);
    }

    private static String pinPath(String topic, @Nullable Integer partition) {
        return path("/balance/pins/{}", topic) + (partition == null ? "" : "?partition=" + partition);
    }

    /** Cancels a reassignment in progress. */
    public void cancel(String topic, int partition) {
        calls.change("DELETE", path("/reassignments/{}/{}", topic, partition), null);
    }
}
