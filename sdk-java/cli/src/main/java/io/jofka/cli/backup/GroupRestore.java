package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.CutPosition;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.OffsetReset;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Commits the offsets that a group does not have yet, and replaces those in the topics that the restore writes to. */
record GroupRestore(Admin admin, String name, List<FetchPosition> missing) {
    /** Only Kafka clients can create groups with longer names. */
    static final int MAX_NAME = 249;

    /** Finds what would stop the restore. Changes nothing. */
    static GroupRestore check(
            Admin admin, SavedGroup saved, String prefix, Set<String> written, PreflightErrors errors) {
        String name = prefix + saved.name();
        Set<String> known = new HashSet<>();
        boolean hasMembers = false;
        try {
            admin.groups().offsets(name).forEach(one -> known.add(one.topic() + "-" + one.partition()));
            hasMembers = !admin.groups().members(name).isEmpty();
        } catch (ProblemException e) {
            if (!e.is(Fault.GROUP_ID_NOT_FOUND)) {
                errors.add("Group " + name + ": " + e.problem().detail());
            }
        }
        List<FetchPosition> missing = saved.offsets().stream()
                .map(one -> new FetchPosition(prefix + one.topic(), one.partition(), one.offset()))
                .filter(one -> written.contains(one.topic()) || !known.contains(one.topic() + "-" + one.partition()))
                .toList();
        if (!missing.isEmpty()) {
            if (hasMembers) {
                errors.add(
                        "Group " + name + " has members, so its offsets cannot be set. Stop them, or add --no-groups.");
            }
            missing.stream()
                    .collect(Collectors.groupingBy(FetchPosition::topic))
                    .values()
                    .forEach(ofTopic -> errors.checkPermission(() ->
                            admin.groups().planReset(name, new OffsetReset(null, null, null, ofTopic.subList(0, 1)))));
        }
        return new GroupRestore(admin, name, missing);
    }

    /** @param withMetadata of all groups, with their names in the backup */
    void run(List<CutPosition> withMetadata, String prefix) {
        Set<FetchPosition> plain = new LinkedHashSet<>(missing);
        List<CutPosition> others = new ArrayList<>();
        for (CutPosition one : withMetadata) {
            if (name.equals(prefix + one.name())
                    && plain.remove(new FetchPosition(prefix + one.topic(), one.partition(), one.offset()))) {
                others.add(new CutPosition(
                        name, prefix + one.topic(), one.partition(), one.offset(), List.of(), one.metadata()));
            }
        }
        DetailsRestore.pages(others)
                .forEach(some -> admin.backups().restoreDetails(new BackupDetails(List.of(), some, List.of())));
        DetailsRestore.pages(plain)
                .forEach(some -> admin.groups().resetOffsets(name, new OffsetReset(null, null, null, some)));
    }
}
