package io.jofka.node.transactions.machine;

import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionResponse.Completed;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How the last transactions of a transactional id have ended, for partitions that have lost a marker. It is kept in
 * memory only; a replay restores what compaction has left.
 */
final class RecentOutcomes {
    private @Nullable Head newest;
    /** Bit n is set if exactly one transaction had the epoch of {@link #newest} minus n, and its end raised the epoch. */
    private int unique;

    private int committed;

    /** Called with each new state of the transactional id. */
    void replay(Head head) {
        Head before = newest;
        boolean complete =
                head.state() == TransactionState.COMPLETE_COMMIT || head.state() == TransactionState.COMPLETE_ABORT;
        // the abort of an empty transaction raises only the epoch of the owner
        if (!complete || !head.owner().equals(head.marker()) || (before != null && before.number() == head.number())) {
            return;
        }
        int steps = before == null || before.marker().id() != head.marker().id()
                ? Integer.SIZE
                : epochOfRecords(head) - epochOfRecords(before);
        unique = shifted(unique, steps);
        committed = shifted(committed, steps);
        if (steps > 0 && epochOfRecords(head) < head.marker().epoch()) {
            unique |= 1;
            committed |= head.state().isCommit() ? 1 : 0;
        }
        newest = head;
    }

    private static short epochOfRecords(Head head) {
        return head.last()
                .filter(last -> last.bumpEpoch().equals(head.marker()))
                .orElse(head.marker())
                .epoch();
    }

    private static int shifted(int bits, int steps) {
        return steps < 0 || steps >= Integer.SIZE ? 0 : bits << steps;
    }

    /** The producer id of these transactions; -1 if there are none. */
    long producerId() {
        return newest == null ? -1 : newest.marker().id();
    }

    /** The transactions that the epoch of their records identifies (KIP-890). */
    List<Completed> byEpoch(Participant participant) {
        Head head = newest;
        return head == null
                ? List.of()
                : IntStream.range(0, Integer.SIZE)
                        .filter(n -> (unique >>> n & 1) == 1)
                        .mapToObj(n -> {
                            int epoch = epochOfRecords(head) - n;
                            return new Completed(
                                    participant, (short) epoch, (short) (epoch + 1), (committed >>> n & 1) == 1);
                        })
                        .toList();
    }

    /** The transaction with this number, if it is complete and others may have its epoch. */
    Optional<Completed> byNumber(Participant participant, long number) {
        return Optional.ofNullable(newest)
                .filter(head -> head.number() == number && (unique & 1) == 0)
                .map(head -> new Completed(
                        participant,
                        epochOfRecords(head),
                        head.marker().epoch(),
                        head.state().isCommit()));
    }
}
