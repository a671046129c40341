package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Sends the in-sync replicas proposed by this node's leaders to the active controller. Only one command is in flight at
 * a time; proposals made meanwhile go into the next one, and a newer proposal for a partition replaces the older one.
 * Thread-safe; never blocks.
 */
public final class IsrChanges {
    private static final int MAX_CHANGES = 5_000;
    private static final int TIMEOUT_MS = 5_000;

    private final CommandSubmitter submitter;
    private final int self;
    private final UUID incarnation;

    // guarded by this
    private final Map<TopicPartition, Proposal> waiting = new LinkedHashMap<>();
    private boolean inFlight;

    /** A proposal and its callback for rejections; accepted changes appear in the metadata image. */
    private record Proposal(IsrChange change, Rejection rejection) {}

    /** Called when a proposal was rejected. If not {@code certain}, it may still be committed, or already have been. */
    @FunctionalInterface
    public interface Rejection {
        void rejected(boolean certain, String why);
    }

    IsrChanges(CommandSubmitter submitter, Incarnation self) {
        this.submitter = submitter;
        this.self = self.nodeId();
        this.incarnation = self.id();
    }

    /** @param rejection called with the reason if nothing was changed or the outcome is unknown */
    public void propose(
            TopicPartition partition,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> isr,
            Map<Integer, UUID> joining,
            Rejection rejection) {
        IsrChange change =
                new IsrChange(partition.topicId(), partition.partition(), leaderEpoch, partitionEpoch, isr, joining);
        synchronized (this) {
            Proposal before = waiting.put(partition, new Proposal(change, rejection));
            if (before != null) {
                before.rejection().rejected(true, "Replaced by a newer proposal.");
            }
        }
        send();
    }

    private void send() {
        List<Proposal> batch = new ArrayList<>();
        synchronized (this) {
            if (inFlight || waiting.isEmpty()) {
                return;
            }
            inFlight = true;
            var each = waiting.values().iterator();
            while (each.hasNext() && batch.size() < MAX_CHANGES) {
                batch.add(each.next());
                each.remove();
            }
        }
        AlterIsr command = new AlterIsr(
                self, incarnation, batch.stream().map(Proposal::change).toList());
        var _ = submitter
                .submit(command, false, TIMEOUT_MS)
                .exceptionally(
                        e -> new ControllerReply.Failed<>(Fault.OUTCOME_UNKNOWN, "Internal error: " + e.getMessage()))
                .thenAccept(reply -> onReply(batch, reply));
    }

    private void onReply(List<Proposal> batch, ControllerReply<List<Outcome<Integer>>> reply) {
        synchronized (this) {
            inFlight = false;
        }
        switch (reply) {
            case ControllerReply.Done<List<Outcome<Integer>>> done -> {
                for (int i = 0; i < batch.size(); i++) {
                    if (done.response().get(i) instanceof Outcome.Rejected<Integer> no) {
                        batch.get(i).rejection().rejected(true, no.detail());
                    }
                }
            }
            case ControllerReply.Failed<List<Outcome<Integer>>> failed ->
                batch.forEach(proposal -> proposal.rejection().rejected(false, failed.detail()));
        }
        send();
    }
}
