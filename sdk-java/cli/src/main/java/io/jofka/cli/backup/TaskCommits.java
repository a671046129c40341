package io.jofka.cli.backup;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.model.Transaction;
import io.jofka.sdk.admin.Admin;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far the tasks of stream processing have committed at one instant. Each end of a transaction raises the epoch of
 * its task, so batches with that epoch or a later one belong to later commits.
 *
 * @param epochs by producer id
 */
record TaskCommits(Map<Long, Integer> epochs) {
    static final TaskCommits NONE = new TaskCommits(Map.of());

    private static final int ATTEMPTS = 20;

    /**
     * Coordinators answer one after the other, so this asks until two answers are equal. If tasks commit too often for
     * that, the last one is used: a commit can hardly follow from another within one answer.
     */
    static TaskCommits now(Admin admin, Set<String> stateTopics) {
        TaskCommits before = list(admin, stateTopics);
        for (int i = 1; i < ATTEMPTS; i++) {
            TaskCommits next = list(admin, stateTopics);
            if (next.equals(before)) {
                break;
            }
            before = next;
        }
        return before;
    }

    /** The transactional id of a task is its partition of the state topic. */
    static TaskCommits list(Admin admin, Set<String> stateTopics) {
        return new TaskCommits(admin.transactions().list().stream()
                .filter(one -> stateTopics.contains(one.transaction().replaceFirst("-\\d+$", "")))
                .collect(Collectors.toMap(Transaction::producerId, Transaction::producerEpoch, Math::max)));
    }

    boolean excludes(BatchHeader batch) {
        return batch.isTransactional()
                && batch.producerEpoch() >= epochs.getOrDefault(batch.producerId(), Integer.MAX_VALUE);
    }
}
