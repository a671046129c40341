package io.jofka.cli.backup;

import io.jofka.api.model.BackupCut;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.CutPartition;
import java.util.List;
import java.util.Map;

/**
 * The content of {@code details.json}, which earlier versions neither write nor read.
 *
 * @param keys the partitions of the idempotency keys
 */
public record SavedDetails(
        BackupDetails details, Map<String, String> topicIds, long nextProducerId, List<CutPartition> keys) {
    static final SavedDetails NONE =
            new SavedDetails(new BackupDetails(List.of(), List.of(), List.of()), Map.of(), 0, List.of());

    static SavedDetails of(BackupCut cut) {
        return new SavedDetails(
                cut.details(),
                cut.topicIds(),
                cut.nextProducerId(),
                cut.partitions().stream()
                        .filter(one -> one.topic().equals(BackupKeys.TOPIC))
                        .toList());
    }

    /** Whether the cluster had keys that were not saved. */
    boolean lacksKeys() {
        return keys.isEmpty() && topicIds.containsKey(BackupKeys.TOPIC);
    }
}
