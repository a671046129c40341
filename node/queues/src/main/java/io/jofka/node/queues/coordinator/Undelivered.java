package io.jofka.node.queues.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Collects what a node has to tell the coordinator about records that it has locked but does not deliver. Not thread-safe. */
public final class Undelivered {
    /** Delay before unreadable records are retried, so that other partitions are served meanwhile. */
    private static final int RETRY_MS = 1_000;

    private static final int STORE_RETRY_MS = 5_000;

    private final long lockId;
    private final List<Ack> acks = new ArrayList<>(0);

    public Undelivered(long lockId) {
        this.lockId = lockId;
    }

    /** Gives back the records of a range from an offset on. */
    public void giveBack(Range range, long from) {
        acks.add(ack(range, from, last(range), Ack.Action.GIVE_BACK).build());
    }

    /** Handles a record that was not found, and returns the next offset of its range to look at. */
    public long absent(Range range, long offset, QueueReader.Found found) {
        Ack.Builder ack = switch (found) {
            case QueueReader.Found.Unavailable(Fault fault, String detail) ->
                ack(range, offset, last(range), Ack.Action.GIVE_BACK)
                        .setDurationMs(fault == Fault.REMOTE_UNAVAILABLE ? STORE_RETRY_MS : RETRY_MS)
                        .setProblem(
                                fault == Fault.REMOTE_UNAVAILABLE
                                        ? "A record waits for the object store. " + Deliveries.truncateReason(detail)
                                        : "")
                        .setReason(fault == Fault.RECORDS_DAMAGED ? Deliveries.truncateReason(detail) : "");
            case QueueReader.Found.Expired _ -> ack(range, offset, offset, Ack.Action.EXPIRE);
            case QueueReader.Found.Undecodable(String why) ->
                ack(range, offset, offset, Ack.Action.REJECT)
                        .setReason(Deliveries.truncateReason("The record cannot be decoded. " + why));
            case QueueReader.Found.Removed _ -> ack(range, offset, offset, Ack.Action.ACCEPT);
            case QueueReader.Found.Present _ -> throw new IllegalArgumentException("the record is there");
        };
        acks.add(ack.build());
        return ack.getLast() + 1;
    }

    public static long last(Range range) {
        return range.getFirst() + range.getCount() - 1;
    }

    private Ack.Builder ack(Range range, long first, long last, Ack.Action action) {
        return Ack.newBuilder()
                .setPartition(range.getPartition())
                .setFirst(first)
                .setLast(last)
                .setAction(action)
                .setLockId(lockId);
    }

    Exchange.Builder exchange() {
        return Exchange.newBuilder().addAllAcks(acks);
    }

    /** Sends the collected acknowledgements. If they are lost, the locks expire instead. */
    public CompletableFuture<?> send(QueueCoordination queues, QueueRef queue) {
        return acks.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : queues.askAsync(queue.request().setExchange(exchange()));
    }
}
