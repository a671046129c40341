package io.jofka.cli.backup;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.CutGap;
import io.jofka.api.model.CutGroup;
import io.jofka.api.model.CutPartition;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.sdk.error.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Restores gaps of offsets, idempotency keys and the settings of groups. */
record DetailsRestore(
        BackupAdmin backups, BackupDirectory files, SavedDetails saved, RestoreOptions options, long gap) {
    private static final int ITEMS_AT_ONCE = 100;
    private static final long DEFAULT_GAP = 1_000_000_000;
    private static final int KEY_BYTES_AT_ONCE = 256 << 10;

    static DetailsRestore check(
            BackupAdmin backups,
            BackupDirectory files,
            RestoreOptions options,
            PreflightErrors errors,
            List<String> notes)
            throws IOException {
        try {
            backups.restoreDetails(SavedDetails.NONE.details());
        } catch (ProblemException e) {
            if (!e.is(Fault.NOT_FOUND)) {
                throw e;
            }
            notes.add(
                    "The cluster runs an earlier version. It gets no idempotency keys, settings of groups or gaps of offsets.");
            if (Objects.requireNonNullElse(options.offsetGap(), 0L) > 0) {
                errors.add("The cluster runs a version without --offset-gap. Upgrade it first.");
            }
            return new DetailsRestore(backups, files, SavedDetails.NONE, options, 0);
        }
        SavedDetails saved = files.details();
        // backups of earlier versions are restored as those versions did it
        long gap = options.prefix().isEmpty() && !saved.equals(SavedDetails.NONE)
                ? defaultGap(backups, saved, files.manifest().select(options.topics()))
                : 0;
        return new DetailsRestore(backups, files, saved, options, Objects.requireNonNullElse(options.offsetGap(), gap));
    }

    /** Returns a gap that also skips the offsets of earlier restores in this cluster, if the user may read them. */
    private static long defaultGap(BackupAdmin backups, SavedDetails saved, Manifest backup) {
        Map<String, Long> used = new HashMap<>();
        try {
            backups.usedOffsets().items().forEach(gap -> used.put(gap.topic(), gap.endOffset()));
        } catch (ProblemException e) {
            if (!e.is(Fault.FORBIDDEN) && !e.is(Fault.UNAUTHENTICATED)) {
                throw e;
            }
        }
        long ahead = backup.topics().stream()
                .mapToLong(topic -> used.getOrDefault(
                                saved.topicIds().getOrDefault(topic.name(), "").split(" ", 2)[0], 0L)
                        - topic.partitions().getFirst().endOffset())
                .reduce(0, Math::max);
        return DEFAULT_GAP * (1 + (ahead + DEFAULT_GAP / 2) / DEFAULT_GAP);
    }

    /** Reserves the producer ids of the lost cluster, so call it before the first record. Returns the number under which keys are restored, if they are. */
    OptionalLong begin(List<String> notes) {
        try {
            if (options.prefix().isEmpty() && !saved.equals(SavedDetails.NONE)) {
                return OptionalLong.of(
                        backups.restoreKeys(new BackupKeys(null, null, saved.nextProducerId(), null, null)));
            }
        } catch (ProblemException e) {
            notes.add(omission("Producer ids and idempotency keys", e) + " Restart all producers of the topics.");
        }
        return OptionalLong.empty();
    }

    /** Call when the topics have all their records, and before any can expire. */
    void restoreGaps(List<SavedTopic> topics) {
        List<CutGap> gaps = new ArrayList<>();
        Map<String, List<CutGap>> earlier =
                saved.details().gaps().stream().collect(Collectors.groupingBy(CutGap::topic));
        for (SavedTopic topic : topics) {
            String name = options.prefix() + topic.name();
            earlier.getOrDefault(topic.name(), List.of())
                    .forEach(old -> gaps.add(new CutGap(
                            name,
                            old.partition(),
                            Math.max(
                                    old.startOffset(),
                                    topic.partitions().get(old.partition()).startOffset()),
                            old.endOffset())));
            for (int i = 0; i < topic.partitions().size(); i++) {
                long end = topic.partitions().get(i).endOffset();
                gaps.add(new CutGap(name, i, end, end + gap()));
            }
        }
        gaps.removeIf(gap -> gap.startOffset() >= gap.endOffset());
        pages(gaps).forEach(some -> backups.restoreDetails(new BackupDetails(some, List.of(), List.of())));
    }

    void restoreSettings(List<SavedGroup> groups, List<String> notes) {
        Set<String> names = groups.stream().map(SavedGroup::name).collect(Collectors.toSet());
        saved.details().groups().stream()
                .filter(group -> names.contains(group.name()))
                .forEach(group -> {
                    try {
                        backups.restoreDetails(new BackupDetails(
                                List.of(),
                                List.of(),
                                List.of(new CutGroup(options.prefix() + group.name(), group.configs()))));
                    } catch (ProblemException e) {
                        notes.add(omission("The settings of group " + group.name(), e));
                    }
                });
    }

    /** Restores the idempotency keys and links the topics to their old ids. If the keys could not be saved, no topic is linked. */
    void restoreKeys(long restore, List<SavedTopic> topics) throws IOException {
        for (CutPartition partition : saved.keys()) {
            restoreKeys(restore, partition);
        }
        pages(saved.lacksKeys() ? List.<SavedTopic>of() : topics)
                .forEach(some -> backups.restoreKeys(new BackupKeys(
                        restore,
                        some.stream()
                                .collect(Collectors.toMap(
                                        SavedTopic::name,
                                        topic -> saved.topicIds().getOrDefault(topic.name(), ""))),
                        null,
                        null,
                        null)));
    }

    private void restoreKeys(long restore, CutPartition partition) throws IOException {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        try (SavedLog log = files.readLog(partition.topic(), partition.partition())) {
            for (BatchReader batch = log.next(); batch != null; ) {
                byte[] bytes = new byte[batch.header().sizeBytes()];
                batch.bytes().get(bytes);
                page.writeBytes(bytes);
                batch = log.next();
                if (batch == null || page.size() >= KEY_BYTES_AT_ONCE) {
                    backups.restoreKeys(new BackupKeys(
                            restore,
                            null,
                            null,
                            Base64.getEncoder().encodeToString(page.toByteArray()),
                            partition.stableOffset()));
                    page.reset();
                }
            }
        }
    }

    /** Returns a note about what was not restored. Rethrows server errors and retriable ones. */
    static String omission(String what, ProblemException e) {
        if (e.problem().status() >= 500 || e.problem().retriable()) {
            throw e;
        }
        return what + " are not restored: " + e.problem().detail();
    }

    /** Splits items into those of one request each. */
    static <T> Stream<List<T>> pages(Collection<T> items) {
        List<T> all = List.copyOf(items);
        return IntStream.iterate(0, from -> from < all.size(), from -> from + ITEMS_AT_ONCE)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + ITEMS_AT_ONCE)));
    }
}
