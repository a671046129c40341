package io.jofka.node.transactions.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.TransactionRecord.Group;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRecord.Partitions;
import io.jofka.node.transactions.machine.TransactionRecord.Tombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** The state of a transactional id. Only records change it, so that a replay gives the same state. */
final class TransactionalId {
    static final int BLOCK = Long.SIZE;
    static final long NEVER = Long.MAX_VALUE;

    private static final int CHARACTERS_PER_WEIGHT = 1_000;

    private record Block(UUID topicId, int number) implements Comparable<Block> {
        @Override
        public int compareTo(Block other) {
            int topics = topicId.compareTo(other.topicId);
            return topics == 0 ? Integer.compare(number, other.number) : topics;
        }
    }

    final String id;
    final RecentOutcomes outcomes = new RecentOutcomes();
    private Optional<Head> head = Optional.empty();
    /** Also those of earlier transactions: their records are removed with the transactional id. */
    private final Map<Block, Partitions> partitions = new TreeMap<>();

    private final Map<String, Group> groups = new TreeMap<>();

    /**
     * When the newest connection was opened over which the owner has ended a transaction without a new epoch. If that may
     * have happened under an earlier coordinator, when this one started.
     */
    OptionalLong endConnectionNanos = OptionalLong.empty();
    /** When the connection was opened over which the owner last added to the open transaction. */
    OptionalLong addConnectionNanos = OptionalLong.empty();
    /** Whether the log has lost records since the last transaction ended, so that the open one may lack partitions. */
    boolean mayBeIncomplete;

    /** Whether lost records may have had later epochs and transactions, so that its producer id must not be used again. */
    boolean isOutdated;

    /** When the open transaction times out, by the coordinator's clock. */
    long timeoutAtMs = NEVER;
    /** The next alarm; earlier ones are outdated. */
    long wakeAtMs = NEVER;

    TransactionalId(String id) {
        this.id = id;
    }

    /** For how many transactional ids this one counts in the limits: each of its records contains its name. */
    int weight() {
        return Math.max(1, Math.ceilDiv(id.length(), CHARACTERS_PER_WEIGHT));
    }

    void replay(TransactionRecord stored) {
        switch (stored) {
            case Head changed -> {
                head = Optional.of(changed);
                outcomes.replay(changed);
                isOutdated &= changed.state() != TransactionState.ONGOING && changed.state() != TransactionState.EMPTY;
                mayBeIncomplete &= changed.state() == TransactionState.ONGOING;
            }
            case Partitions block -> partitions.put(new Block(block.topicId(), block.block()), block);
            case Group group -> groups.put(group.group(), group);
            case Tombstone(TransactionKey.OfId _) -> head = Optional.empty();
            case Tombstone(TransactionKey.OfPartitions key) -> partitions.remove(new Block(key.topicId(), key.block()));
            case Tombstone(TransactionKey.OfGroup key) -> groups.remove(key.group());
        }
    }

    /**
     * Whether a request to end the open transaction may be a late copy of one for an earlier transaction. A producer that
     * gets no answer repeats the request over a newer connection, and sends nothing more over the older one.
     */
    boolean mayBeLate(OptionalLong openedNanos) {
        return isOlder(openedNanos) && !openedNanos.equals(addConnectionNanos);
    }

    private boolean isOlder(OptionalLong openedNanos) {
        return endConnectionNanos.isPresent()
                && openedNanos.isPresent()
                && openedNanos.getAsLong() - endConnectionNanos.getAsLong() < 0;
    }

    /** Notes the connection over which the producer learns that its transaction has ended. */
    void recordEndConnection(OptionalLong openedNanos) {
        addConnectionNanos = OptionalLong.empty();
        if (openedNanos.isPresent() && !isOlder(openedNanos)) {
            endConnectionNanos = openedNanos;
        }
    }

    /** Empty if the transactional id is not known or has expired. */
    Optional<Head> head() {
        return head;
    }

    boolean isGone() {
        return head.isEmpty() && partitions.isEmpty() && groups.isEmpty();
    }

    private long number() {
        return head.map(Head::number).orElse(0L);
    }

    /** The bits of a block in the newest transaction. */
    long mask(UUID topicId, int block) {
        Partitions stored = partitions.get(new Block(topicId, block));
        return stored == null || stored.number() != number() ? 0 : stored.mask();
    }

    boolean includes(TopicPartition partition) {
        return (mask(partition.topicId(), partition.partition() / BLOCK) & bit(partition)) != 0;
    }

    static long bit(TopicPartition partition) {
        return 1L << (partition.partition() % BLOCK);
    }

    /** The producer id of the records and markers, while a transaction is open or being ended. */
    Optional<Long> openProducer() {
        return head.flatMap(state -> switch (state.state()) {
            case ONGOING -> Optional.of(state.owner().id());
            case PREPARE_COMMIT, PREPARE_ABORT -> Optional.of(state.marker().id());
            case EMPTY, COMPLETE_COMMIT, COMPLETE_ABORT -> Optional.empty();
        });
    }

    /** Whether the participant belongs to the open transaction. */
    boolean isOpenIn(Participant one) {
        return openProducer().equals(Optional.of(one.producerId())) && includes(one.partition());
    }

    /** The newest transaction, if it is complete, includes the partition, and is not identified by its epoch. */
    Optional<TransactionResponse.Completed> completedIn(Participant one) {
        return outcomes.byNumber(one, number()).filter(_ -> includes(one.partition()));
    }

    boolean includesGroup(String group) {
        Group stored = groups.get(group);
        return stored != null && stored.number() == number();
    }

    int size() {
        return partitions.values().stream()
                .filter(block -> block.number() == number())
                .mapToInt(block -> Long.bitCount(block.mask()))
                .sum();
    }

    /** The partitions of the newest transaction. */
    PartitionSet partitions() {
        List<TopicPartition> all = new ArrayList<>();
        for (Partitions block : partitions.values()) {
            for (long mask = block.number() == number() ? block.mask() : 0; mask != 0; mask &= mask - 1) {
                all.add(new TopicPartition(block.topicId(), block.block() * BLOCK + Long.numberOfTrailingZeros(mask)));
            }
        }
        return PartitionSet.of(all);
    }

    /** The groups of the newest transaction. */
    Set<String> groups() {
        Set<String> all = new TreeSet<>(groups.keySet());
        all.removeIf(group -> !includesGroup(group));
        return all;
    }

    /** The records that reproduce this state. */
    List<TransactionRecord> records() {
        return Stream.of(head.stream(), partitions.values().stream(), groups.values().stream())
                .<TransactionRecord>flatMap(records -> records)
                .toList();
    }

    boolean isOutdatedAndIdle() {
        return isOutdated && openProducer().isEmpty();
    }
}
