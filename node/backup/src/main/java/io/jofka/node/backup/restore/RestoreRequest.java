package io.jofka.node.backup.restore;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.node.common.Wildcards;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.body.BodyFields;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * What to restore and how, with the defaults applied.
 *
 * @param patterns the names of the topics, queues or groups
 * @param hasAccess whether users, ACLs and quotas are added
 */
public record RestoreRequest(
        BackupRestoreSpec spec, boolean isDryRun, Kind kind, List<String> patterns, boolean hasAccess) {
    private static final int MAX_PATTERNS = 1_000;
    private static final long MAX_GAP = 1L << 40;

    /** What a restore is about. */
    public enum Kind {
        CLUSTER,
        TOPIC,
        QUEUE,
        GROUP,
        ACCESS;

        String noun() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Throws a problem for options that contradict each other, or would have no effect. */
    public static RestoreRequest of(BackupRestoreSpec spec, boolean isDryRun) {
        Map<Kind, List<String>> named = new EnumMap<>(Map.of(
                Kind.TOPIC, BodyFields.list("topics", spec.topics(), MAX_PATTERNS),
                Kind.QUEUE, BodyFields.list("queues", spec.queues(), MAX_PATTERNS),
                Kind.GROUP, BodyFields.list("groups", spec.groups(), MAX_PATTERNS)));
        named.values().removeIf(List::isEmpty);
        boolean hasAccess = Boolean.TRUE.equals(spec.access());
        if (named.size() > 1) {
            throw BodyFields.invalid(
                    "",
                    "Restore topics, queues and groups one after the other. Topics come with their groups and queues.");
        }
        Kind kind = named.keySet().stream().findFirst().orElse(hasAccess ? Kind.ACCESS : Kind.CLUSTER);
        if (kind == Kind.CLUSTER) {
            // beside a selection, empty lists do no harm, and generated clients send them
            var _ = BodyFields.selection("topics", spec.topics(), MAX_PATTERNS);
            var _ = BodyFields.selection("queues", spec.queues(), MAX_PATTERNS);
            var _ = BodyFields.selection("groups", spec.groups(), MAX_PATTERNS);
        }
        RestoreRequest request =
                new RestoreRequest(spec, isDryRun, kind, named.getOrDefault(kind, List.of()), hasAccess);
        request.validate();
        return request;
    }

    public static RestoreRequest ofFolder(BackupRestoreSpec spec, boolean isDryRun) {
        RestoreRequest request = of(spec, isDryRun);
        if (request.choice().url() != null) {
            throw BodyFields.invalid("/restore/backup/url", "A transfer reads the folder of its client, and no URL.");
        }
        return request;
    }

    private void validate() {
        boolean hasTopics = kind == Kind.TOPIC;
        rejectUnless(hasTopics, spec.newName() != null, "newName", "Another name needs exactly one topic.");
        rejectUnless(
                hasTopics && spec.newName() == null,
                !prefix().isEmpty(),
                "prefix",
                "A prefix is for topics, and excludes another name.");
        rejectUnless(
                spec.newName() != null,
                isForLaterRecords(),
                "laterRecords",
                "Later records need one topic and another name for it.");
        rejectUnless(hasTopics, !hasSchemas(), "withoutSchemas", "Only a restore of topics can leave out the schemas.");
        rejectUnless(
                kind == Kind.QUEUE || (hasTopics && hasGroups()),
                Boolean.TRUE.equals(spec.resumeQueues()),
                "resumeQueues",
                "Only a restore of queues, or of topics with their queues, can resume them.");
        rejectUnless(
                hasTopics || isCluster(),
                !configs().isEmpty()
                        || spec.offsetGap() != null
                        || spec.replicas() != null
                        || Boolean.TRUE.equals(spec.withoutGroups()),
                "topics",
                "Configurations, replicas, a gap and leaving out groups are only for topics and for the whole cluster.");
        long gap = Objects.requireNonNullElse(spec.offsetGap(), 0L);
        rejectUnless(
                gap >= 0 && gap <= MAX_GAP,
                true,
                "offsetGap",
                "The gap must be between 0 and " + MAX_GAP + " offsets.");
        var _ = BodyFields.integer("replicas", spec.replicas(), 1, Short.MAX_VALUE, 1);
    }

    private static void rejectUnless(boolean isAllowed, boolean isGiven, String member, String why) {
        if (isGiven && !isAllowed) {
            throw BodyFields.invalid("/" + member, why);
        }
    }

    public String auditDetails() {
        return "dryRun=" + isDryRun + " acceptLoss=" + acceptsLoss() + " access=" + hasAccess + " "
                + (kind == Kind.QUEUE || kind == Kind.GROUP ? kind.noun() : "topic") + "s="
                + Parameters.abbreviate(patterns.toString());
    }

    BackupChoice choice() {
        return Objects.requireNonNullElse(spec.backup(), new BackupChoice(null, null, null));
    }

    boolean isCluster() {
        return kind == Kind.CLUSTER;
    }

    boolean restoresTopics() {
        return kind == Kind.TOPIC || isCluster();
    }

    boolean isForAllTopics() {
        return kind == Kind.TOPIC && patterns.equals(List.of("*"));
    }

    boolean matches(String name) {
        return isCluster() || Wildcards.matches(patterns, name);
    }

    String prefix() {
        return Objects.requireNonNullElse(spec.prefix(), "");
    }

    /** The name that a saved topic gets. */
    String topicName(String saved) {
        return Objects.requireNonNullElse(spec.newName(), prefix() + saved);
    }

    /** Whether the topics are copies, to which no client returns with its offsets and idempotency keys. */
    boolean isCopy() {
        return spec.newName() != null || !prefix().isEmpty();
    }

    boolean hasGroups() {
        return spec.newName() == null && !Boolean.TRUE.equals(spec.withoutGroups());
    }

    boolean hasSchemas() {
        return !Boolean.TRUE.equals(spec.withoutSchemas());
    }

    boolean acceptsLoss() {
        return Boolean.TRUE.equals(spec.acceptLoss());
    }

    boolean isForLaterRecords() {
        return Boolean.TRUE.equals(spec.laterRecords());
    }

    boolean resumesQueues() {
        return isCluster() || Boolean.TRUE.equals(spec.resumeQueues());
    }

    Map<String, String> configs() {
        return Objects.requireNonNullElse(spec.configs(), Map.of());
    }
}
