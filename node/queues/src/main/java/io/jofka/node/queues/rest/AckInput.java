package io.jofka.node.queues.rest;

import io.jofka.api.batch.DueTime;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** An acknowledgement in a body. */
record AckInput(
        String receipt,
        @Nullable String action,
        @Nullable Long delayMs,
        @Nullable Integer lockMs,
        @Nullable Boolean count,
        @Nullable String reason) {
    static final int MAX_ACKS = 1_000;
    static final int MIN_LOCK_MS = 1_000;
    static final int MAX_LOCK_MS = 12 * 3_600_000;

    private static final List<String> ACTIONS = List.of("accept", "release", "reject", "extend");

    /** Checks all of them, or throws a problem. */
    static List<Ack> parse(@Nullable List<AckInput> given, QueueRef queue, ToLongFunction<TopicPartition> retentionMs) {
        List<Ack> acks = new ArrayList<>();
        Set<Receipt> seen = new HashSet<>();
        for (AckInput input : BodyFields.list("acks", given, MAX_ACKS)) {
            int index = acks.size();
            Receipt receipt = Receipt.parse(input.receipt)
                    .orElseThrow(
                            () -> invalid(index, "receipt", "The text is not a receipt; it may be cut or changed."));
            if (receipt.queue() != queue.definition().getId() || receipt.lockId() == 0) {
                throw invalid(index, "receipt", "The receipt is of another queue.");
            } else if (!seen.add(receipt)) {
                throw invalid(index, "receipt", "The receipt is listed twice.");
            }
            Ack.Builder ack = input.ack(index);
            if (input.delayMs != null
                    && input.delayMs > 0
                    && input.delayMs >= retentionMs.applyAsLong(receipt.partition())) {
                throw invalid(
                        index,
                        "delayMs",
                        "A delay must be shorter than the retention: retention.ms of its topic is "
                                + retentionMs.applyAsLong(receipt.partition()) + ".");
            }
            acks.add(ack.setPartition(Ids.toProto(receipt.partition()))
                    .setFirst(receipt.offset())
                    .setLast(receipt.offset())
                    .setLockId(receipt.lockId())
                    .build());
        }
        return acks;
    }

    private Ack.Builder ack(int index) {
        String word = action == null ? "accept" : BodyFields.choice("acks/" + index + "/action", action, ACTIONS);
        requireAction(index, "delayMs", delayMs, word.equals("release"), word);
        requireAction(index, "count", count, word.equals("release"), word);
        requireAction(index, "lockMs", lockMs, word.equals("extend"), word);
        requireAction(index, "reason", reason, word.equals("release") || word.equals("reject"), word);
        Ack.Builder ack = Ack.newBuilder()
                .setAction(
                        switch (word) {
                            case "release" -> Boolean.FALSE.equals(count) ? Ack.Action.GIVE_BACK : Ack.Action.RELEASE;
                            case "reject" -> Ack.Action.REJECT;
                            case "extend" -> Ack.Action.EXTEND;
                            default -> Ack.Action.ACCEPT;
                        });
        if (delayMs != null) {
            if (delayMs < 0 || delayMs > DueTime.MAX_DELAY_MS) {
                throw invalid(index, "delayMs", "A delay must not be negative or longer than a year.");
            }
            ack.setDurationMs(delayMs);
        } else if (lockMs != null) {
            ack.setDurationMs(BodyFields.integer("acks/" + index + "/lockMs", lockMs, MIN_LOCK_MS, MAX_LOCK_MS, 0));
        }
        return reason == null ? ack : ack.setReason(Deliveries.truncateReason(reason));
    }

    private static void requireAction(int index, String member, @Nullable Object value, boolean fits, String word) {
        if (value != null && !fits) {
            throw invalid(index, member, "'" + member + "' has no effect with the action " + word + ".");
        }
    }

    static ProblemException invalid(int index, String member, String detail) {
        return BodyFields.invalid("/acks/" + index + "/" + member, detail);
    }
}
