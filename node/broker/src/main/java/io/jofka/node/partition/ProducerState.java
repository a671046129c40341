package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.CopyEpochs;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All producers that a partition remembers. The state follows from the log (KIP-98): leaders and followers rebuild it
 * with {@link #replay}. Only expiry and the limit depend on this node. Not thread-safe; belongs to the partition's
 * owner. Allocates no maps before the first producer.
 */
public final class ProducerState {
    /** Reaching the limit removes 1/16 of the entries, so that sweeps are rare. */
    private static final int SWEEP_SHARE = 16;

    private final int maxProducers;
    private boolean evictedProducers;
    private Map<Long, ProducerEntry> entries = Map.of();

    /** Producers with an open transaction, by its first offset. */
    private @Nullable TreeMap<Long, Long> open;

    /** @param maxProducers maximum producers remembered; beyond it, those idle for longest are forgotten */
    public ProducerState(int maxProducers) {
        this.maxProducers = maxProducers;
    }

    public @Nullable ProducerEntry entry(long producerId) {
        return entries.get(producerId);
    }

    public Collection<ProducerEntry> entries() {
        return List.copyOf(entries.values());
    }

    public int size() {
        return entries.size();
    }

    /** Whether a producer that is not known may have written here before. */
    boolean hasEvictedProducers() {
        return evictedProducers;
    }

    /** Called when compaction has removed batches, and with them perhaps everything that a producer wrote. */
    public void markIncomplete() {
        evictedProducers = true;
    }

    void setEvictedProducers(boolean value) {
        evictedProducers = value;
    }

    /** Smallest first offset of an open transaction; {@link Long#MAX_VALUE} if none is open. */
    public long firstOpenTransaction() {
        TreeMap<Long, Long> transactions = open;
        return transactions == null || transactions.isEmpty() ? Long.MAX_VALUE : transactions.firstKey();
    }

    /**
     * Applies a batch of the log, in log order, without checks: what is in the log counts.
     *
     * @param marker the marker in a control batch; empty for data and for other control records
     * @param nowMs wall time from which expiry counts
     * @return the transaction that the marker ended
     */
    public Optional<EndedTransaction> replay(BatchHeader header, Optional<ControlRecord> marker, long nowMs) {
        if (!header.hasProducerId()) {
            return Optional.empty();
        }
        ProducerEntry before = entries.get(header.producerId());
        if (CopyEpochs.isCopy(header.leaderEpoch())) {
            return replayCopied(before, header, marker, nowMs);
        }
        ProducerEntry known =
                before == null ? ProducerEntry.fresh(header.producerId(), header.producerEpoch()) : before;
        if (!header.isControl()) {
            put(known.appended(header, nowMs));
            return Optional.empty();
        }
        if (marker.isEmpty()) {
            return Optional.empty();
        }
        put(known.ended(header, marker.get().coordinatorEpoch(), NumberedTransaction.NONE.number(), nowMs));
        return known.openTransactionStart() < 0
                ? Optional.empty()
                : Optional.of(new EndedTransaction(
                        header.producerId(),
                        known.openTransactionStart(),
                        header.lastOffset(),
                        marker.get().outcome() == ControlRecord.Outcome.ABORT));
    }

    /**
     * A copied producer is remembered only while its transaction is open. Both clusters count their producer ids from 0, so the
     * first batch of a local producer would otherwise look like a duplicate.
     */
    private Optional<EndedTransaction> replayCopied(
            @Nullable ProducerEntry known, BatchHeader header, Optional<ControlRecord> marker, long nowMs) {
        long openStart = known == null ? -1 : known.openTransactionStart();
        if (header.isTransactional() && !header.isControl()) {
            put(ProducerEntry.copied(header, openStart < 0 ? header.baseOffset() : openStart, nowMs));
        } else if (marker.isPresent() && openStart >= 0) {
            entries.remove(header.producerId());
            Objects.requireNonNull(open).remove(openStart);
            return Optional.of(new EndedTransaction(
                    header.producerId(),
                    openStart,
                    header.lastOffset(),
                    marker.get().outcome() == ControlRecord.Outcome.ABORT));
        }
        return Optional.empty();
    }

    /** The ids of the producers whose transactions are open, oldest first. */
    public List<Long> openProducers() {
        return open == null ? List.of() : List.copyOf(open.values());
    }

    /** The producers of another cluster whose transactions are open, oldest first. */
    public List<ProducerEntry> copiedTransactions() {
        return entries.values().stream()
                .filter(ProducerEntry::isCopied)
                .sorted(Comparator.comparingLong(ProducerEntry::openTransactionStart))
                .toList();
    }

    /**
     * A copy without the batches from the offset on, whose replay gives this state again. No transaction is open in it:
     * those with records in the object store are decided, and the replay opens the ones that have later records.
     */
    public ProducerState before(long offset) {
        ProducerState earlier = new ProducerState(maxProducers);
        earlier.evictedProducers = true;
        entries.values().stream()
                .filter(entry -> !entry.isCopied())
                .forEach(entry -> earlier.put(entry.before(offset)));
        return earlier;
    }

    /** Adds the producers of an earlier state that have written nothing since. */
    public void addUnknown(ProducerState earlier) {
        earlier.entries().stream()
                .filter(entry -> !entries.containsKey(entry.producerId()))
                .forEach(this::put);
    }

    /** Adds or replaces the entry of a producer. */
    void put(ProducerEntry entry) {
        if (entries.isEmpty()) {
            entries = new HashMap<>();
        }
        ProducerEntry before = entries.put(entry.producerId(), entry);
        long was = before == null ? -1 : before.openTransactionStart();
        long is = entry.openTransactionStart();
        if (was != is) {
            if (open == null) {
                open = new TreeMap<>();
            }
            if (was >= 0) {
                open.remove(was);
            }
            if (is >= 0) {
                open.put(is, entry.producerId());
            }
        }
        if (entries.size() > maxProducers) {
            evictIdle();
        }
    }

    /** Forgets producers that were idle for {@code expiryMs} and have no open transaction; returns how many. */
    public int expire(long nowMs, long expiryMs) {
        int before = entries.size();
        if (before == 0) {
            return 0;
        }
        for (Iterator<ProducerEntry> i = entries.values().iterator(); i.hasNext(); ) {
            ProducerEntry entry = i.next();
            if (entry.openTransactionStart() < 0 && nowMs - entry.lastSeenMs() >= expiryMs) {
                i.remove();
            }
        }
        int gone = before - entries.size();
        evictedProducers |= gone > 0;
        if (entries.isEmpty()) {
            entries = Map.of();
        }
        return gone;
    }

    /** Forgets the producers that were idle for longest, so that a flood of producer ids cannot exhaust the memory. */
    private void evictIdle() {
        List<ProducerEntry> idle = entries.values().stream()
                .filter(e -> e.openTransactionStart() < 0)
                .sorted(Comparator.comparingLong(ProducerEntry::lastSeenMs)
                        .thenComparingLong(ProducerEntry::lastOffset))
                .toList();
        int most = Math.min(idle.size(), Math.max(1, maxProducers / SWEEP_SHARE));
        evictedProducers |= most > 0;
        for (ProducerEntry entry : idle.subList(0, most)) {
            entries.remove(entry.producerId());
        }
    }

    /** Whether the sequence numbers of the batch are already in the log. */
    public boolean hasStored(BatchHeader batch) {
        return batch.hasProducerId()
                && switch (SequenceCheck.of(entry(batch.producerId()), batch, true, FirstSequence.ANY)) {
                    case SequenceCheck.Duplicate _ -> true;
                    case SequenceCheck.Rejected rejected -> rejected.fault() == Fault.DUPLICATE_SEQUENCE;
                    case SequenceCheck.InSequence _ -> false;
                };
    }
}
