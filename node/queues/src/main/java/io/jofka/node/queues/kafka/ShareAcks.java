package io.jofka.node.queues.kafka;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** The acknowledgements of one request, and their outcome for each partition. Not thread-safe. */
final class ShareAcks {
    private static final int RENEW = 4;
    private static final int MAX_ACKS = 100_000;

    /** By Kafka's type. The first one is a gap: an offset without a record. */
    private static final List<Ack.Action> ACTIONS =
            List.of(Ack.Action.ACCEPT, Ack.Action.ACCEPT, Ack.Action.RELEASE, Ack.Action.REJECT, Ack.Action.EXTEND);

    /** @param types one for all offsets, or one for each */
    record Batch(long first, long last, List<Byte> types) {}

    final Map<TopicPartition, Errors> outcomes = new LinkedHashMap<>();
    final List<Ack> acks = new ArrayList<>();

    private final boolean renews;
    private final boolean mayRenew;

    /** @param renews whether the request says that it extends locks */
    ShareAcks(boolean renews, boolean mayRenew) {
        this.renews = renews;
        this.mayRenew = mayRenew;
    }

    /** @param access why the client cannot use the partition, or {@code NONE} */
    void add(TopicPartition partition, Errors access, List<Batch> batches) {
        if (batches.isEmpty()) {
            return;
        }
        Errors error = access == Errors.NONE ? check(batches) : access;
        outcomes.put(partition, error);
        if (error == Errors.NONE) {
            batches.forEach(batch -> add(Ids.toProto(partition), batch));
        }
    }

    private void add(Partition partition, Batch batch) {
        List<Byte> types = batch.types;
        for (int from = 0, to = 1; from < types.size(); to++) {
            if (to == types.size() || !types.get(to).equals(types.get(from))) {
                acks.add(Ack.newBuilder()
                        .setPartition(partition)
                        .setFirst(batch.first + from)
                        .setLast(to == types.size() ? batch.last : batch.first + to - 1)
                        .setAction(ACTIONS.get(types.get(from)))
                        .build());
                from = to;
            }
        }
    }

    private Errors check(List<Batch> batches) {
        Errors error = Errors.NONE;
        long previous = -1;
        long types = acks.size();
        for (Batch batch : batches) {
            int count = batch.types.size();
            types += count;
            if (batch.first < 0
                    || batch.first > batch.last
                    || batch.first < previous
                    || types > MAX_ACKS
                    || (count != 1 && count - 1 != batch.last - batch.first)
                    || batch.types.stream().anyMatch(type -> type < 0 || type > RENEW || (type == RENEW && !renews))) {
                return Errors.INVALID_REQUEST;
            } else if (batch.first == previous || (!mayRenew && batch.types.contains((byte) RENEW))) {
                error = Errors.INVALID_RECORD_STATE;
            }
            previous = batch.last;
        }
        return error;
    }

    /** Takes the coordinator's results, or the error for all if there are none. */
    void applyResults(List<AckResult> results, Errors otherwise) {
        for (int i = 0; i < acks.size(); i++) {
            Errors error = i >= results.size()
                    ? otherwise
                    : switch (results.get(i)) {
                        case APPLIED -> Errors.NONE;
                        case NEVER_ACQUIRED -> Errors.INVALID_REQUEST;
                        case LOCK_LOST, UNRECOGNIZED -> Errors.INVALID_RECORD_STATE;
                    };
            if (error != Errors.NONE) {
                outcomes.put(Ids.of(acks.get(i).getPartition()), error);
            }
        }
    }
}
