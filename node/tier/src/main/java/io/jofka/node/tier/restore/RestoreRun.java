package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.TierGeneration;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupAnswer;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.ModeChange;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.Lineage.Stage;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.proto.SavedOffsets;
import io.jofka.node.tier.proto.SavedPosition;
import io.jofka.node.tier.proto.SavedPositions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** One attempt to restore a generation. It continues where an earlier one has stopped. Blocks, and throws problems. */
final class RestoreRun {
    private static final int STEP_BYTES = 1 << 20;
    private static final int OFFSETS_AT_ONCE = 200;
    private static final int SHOWN = 5;

    private final OwnCluster cluster;
    private final MetadataImage own;
    private final Stage stage;
    private final Lineage lineage;
    private final RestorePlan plan;
    private final RestoredAccess access;
    private final List<PeerSettings> nodes;
    private long revision;

    /** @param descendants the other generations that were restored from the source */
    RestoreRun(OwnCluster cluster, MetadataImage own, String source, List<TierGeneration> descendants) {
        this.cluster = cluster;
        this.own = own;
        this.stage = OwnCluster.lineage(own).getStage();
        this.revision = own.table(TierTables.RESTORE).revision();
        long lastTimeMs = cluster.snapshots(source).lastTimeMs();
        this.nodes = PeerSettings.collect(cluster);
        this.plan = new RestorePlan(cluster, own, source, nodes);
        descendants.forEach(
                other -> plan.notes.add("Generation " + other.id() + " was restored from this one, and last saved at "
                        + other.savedAt() + ". Its records and changes are not included."));
        this.access = new RestoredAccess(
                plan.lost.access(),
                own.access(),
                wasEnforced(plan.metadata.content(), plan.lost.nodeConfigs("")),
                CallerAccess.current().caller().login().principal().toString());
        this.lineage = stage != Stage.NONE
                ? OwnCluster.lineage(own)
                : OwnCluster.lineage(plan.lost).toBuilder()
                        .setSource(source)
                        .putAncestors(source, lastTimeMs)
                        .build();
    }

    RestoreReport run(boolean dryRun, boolean acceptLoss) {
        requireProtection();
        boolean changes = !dryRun && stage != Stage.RESTORED;
        if (stage == Stage.RESTORED) {
            plan.notes.add("This generation was restored before; nothing has changed now.");
        } else {
            requireUnused();
            requireNoDeletedTopic();
            requireRoomForMetadata(
                    plan.savedOffsets(),
                    cluster.platform().metadata().configs().startNumber(StartKeys.OFFSET_METADATA));
        }
        plan.findPartitions();
        requireSameStore();
        List<MetadataRecord> settings = plan.settings();
        reportAccess();
        if (changes && !acceptLoss && !plan.damage.isEmpty()) {
            throw OwnCluster.refusal(
                    "The store is damaged. " + plan.damage.stream().limit(SHOWN).collect(Collectors.joining(" "))
                            + " A dry run lists everything. Repair the store, or restore the rest with --accept-loss.");
        }
        if (changes) {
            apply(settings);
        } else {
            // for their notes
            var _ = topics();
            var _ = queues();
        }
        return new RestoreReport(
                plan.source,
                plan.metadata.time(),
                plan.offsets.map(SnapshotFolder.Saved::time).orElse(null),
                plan.lost.users().names().size(),
                plan.savedOffsets().getGroupsCount(),
                plan.parts.values().stream().map(RestorePlan.Part::view).toList(),
                plan.damage.stream().distinct().sorted().toList(),
                plan.notes);
    }

    private List<List<MetadataRecord>> topics() {
        return OwnCluster.topics(plan.lost).stream()
                .filter(topic -> own.topic(topic.id()).isEmpty())
                .map(plan::records)
                .toList();
    }

    private List<List<MetadataRecord>> queues() {
        Map<Long, Map<TopicPartition, Long>> positions = new HashMap<>();
        plan.savedOffsets()
                .getQueuesMap()
                .forEach((queue, saved) -> positions.put(queue, SnapshotUploads.offsets(saved)));
        return cluster.groups().others().restored(plan.lost, positions, plan::clamp, plan.notes::add);
    }

    private void apply(List<MetadataRecord> settings) {
        Lineage started = lineage.toBuilder().setFingerprint(plan.fingerprint()).build();
        List<String> unfinished = new ArrayList<>(List.of("The restore is unfinished; repeat it to continue."));
        try {
            if (stage == Stage.NONE) {
                commit(List.of(List.of(plan.producerIds(), OwnCluster.record(started, Stage.SETTINGS))));
            }
            plan.storeManifests();
            if (stage != Stage.TOPICS) {
                // the next attempt cannot tell what was replaced
                unfinished.addAll(access.notes(true));
                commit(access.around(settings));
                commit(List.of(List.of(OwnCluster.record(started, Stage.TOPICS))));
            }
            commit(topics());
            plan.savedOffsets().getGroupsMap().forEach(this::commitOffsets);
            commit(queues());
            commit(List.of(List.of(OwnCluster.record(started, Stage.RESTORED))));
        } catch (ProblemException e) {
            throw new ProblemException(
                    Fault.OUTCOME_UNKNOWN, e.problem().detail() + " " + String.join(" ", unfinished));
        }
    }

    /** Topics of one snapshot must not get the ACLs and schemas of another, or be reported without being restored. */
    private void requireSameStore() {
        if (stage != Stage.NONE && !lineage.getFingerprint().equals(plan.fingerprint())) {
            throw OwnCluster.refusal(
                    "Generation " + plan.source
                            + " has changed in the store since the first attempt, or the topic defaults of the nodes have. Restoring it now needs a new cluster with empty data folders.");
        }
    }

    private void reportAccess() {
        SavedMetadata before = plan.metadata.content();
        plan.notes.addAll(access.notes(stage == Stage.NONE || stage == Stage.SETTINGS));
        nodes.stream()
                .map(PeerSettings::policy)
                .flatMap(policy ->
                        RestoredAccess.superUserNotes(before.getSuperUsersList(), policy.superUsers()).stream())
                .distinct()
                .forEach(plan.notes::add);
        nodes.stream()
                .map(PeerSettings::policy)
                .flatMap(policy ->
                        addedProtection(before, plan.lost.nodeConfigs(""), policy, own.nodeConfigs("")).stream())
                .distinct()
                .forEach(added ->
                        plan.notes.add("Clients may lose access: unlike the lost cluster, this one " + added + "."));
    }

    /** The settings of the nodes are not restored, and forgetting them must not open the records to everyone. */
    private void requireProtection() {
        nodes.forEach(peer -> {
            List<String> missing = missingProtection(
                    plan.metadata.content(), plan.lost.nodeConfigs(""), peer.policy(), own.nodeConfigs(""));
            if (!missing.isEmpty()) {
                throw OwnCluster.refusal("Node " + peer.node() + " would protect the records less than generation "
                        + plan.source + " did. Start all nodes with " + String.join(" and ", missing) + ".");
            }
        });
        if (!ModeChange.isAllowed(
                CallerAccess.current().isSuperUser(), plan.lost.nodeConfigs("").keySet())) {
            throw new ProblemException(
                    Fault.FORBIDDEN, "The snapshot has a security mode. " + ModeChange.REFUSAL + ".");
        }
    }

    /** The settings that the new nodes need. The maps are the cluster-wide configurations. */
    static List<String> missingProtection(
            SavedMetadata before, Map<String, String> oldConfigs, AccessPolicy now, Map<String, String> configs) {
        String oldMode = oldConfigs.getOrDefault(NodeConfigKeys.SECURITY_MODE, "off");
        boolean enforced = wasEnforced(before, oldConfigs);
        String mode = configs.getOrDefault(NodeConfigKeys.SECURITY_MODE, oldMode);
        List<String> missing = new ArrayList<>();
        if (before.getLoginRequired() && !now.loginRequired()) {
            missing.add("jofka.security.mode=authenticated");
        } else if (now.enforcement() != Enforcement.ENFORCE
                && (before.getAclsEnforced() || (enforced && !mode.equals("enforce")))) {
            missing.add(
                    before.getLoginRequired()
                            ? "the cluster-wide configuration security.mode=enforce"
                            : "jofka.security.mode=enforce");
        }
        if (now.allowAnonymous() && enforced && !before.getAllowAnonymous()) {
            missing.add("jofka.security.allow-anonymous=false");
        }
        if (now.allowIfNoAcl() && enforced && !before.getAllowIfNoAcl()) {
            missing.add("jofka.security.allow-if-no-acl=false");
        }
        return missing;
    }

    /** What only this cluster does. It is allowed, but denies clients that had access. */
    static List<String> addedProtection(
            SavedMetadata before, Map<String, String> oldConfigs, AccessPolicy now, Map<String, String> configs) {
        boolean enforced = wasEnforced(before, oldConfigs);
        List<String> added = new ArrayList<>();
        if (now.loginRequired() && !before.getLoginRequired()) {
            added.add("requires a login");
        }
        if (!enforced
                && (now.enforcement() == Enforcement.ENFORCE
                        || "enforce".equals(configs.get(NodeConfigKeys.SECURITY_MODE)))) {
            added.add("enforces ACLs");
        }
        if (enforced && before.getAllowAnonymous() && !now.allowAnonymous()) {
            added.add("has jofka.security.allow-anonymous=false");
        }
        if (enforced && before.getAllowIfNoAcl() && !now.allowIfNoAcl()) {
            added.add("has jofka.security.allow-if-no-acl=false");
        }
        return added;
    }

    private static boolean wasEnforced(SavedMetadata before, Map<String, String> oldConfigs) {
        return before.getAclsEnforced() || "enforce".equals(oldConfigs.get(NodeConfigKeys.SECURITY_MODE));
    }

    static void requireRoomForMetadata(SavedOffsets offsets, long limit) {
        int longest = offsets.getGroupsMap().values().stream()
                .flatMap(group -> group.getPositionsList().stream())
                .mapToInt(position -> position.getMetadata().length())
                .max()
                .orElse(0);
        if (longest > limit) {
            throw OwnCluster.refusal(
                    "The metadata of a committed offset is too long for this cluster. Start its nodes with "
                            + StartKeys.OFFSET_METADATA.name() + "=" + longest + " or more.");
        }
    }

    /** Ids of producers and schemas that this cluster has assigned would mean something else in the restored records. */
    private void requireUnused() {
        Map<String, ByteString> schemas = plan.lost.table(FeatureTable.SCHEMAS).rows();
        boolean hasSchemas = own.table(FeatureTable.SCHEMAS).rows().entrySet().stream()
                .anyMatch(row -> !row.getValue().equals(schemas.get(row.getKey())));
        if ((stage != Stage.TOPICS && hasSchemas) || (stage == Stage.NONE && own.nextProducerId() > 0)) {
            throw OwnCluster.refusal(
                    "Clients have used this cluster, which has assigned ids to producers or schemas. Start its nodes with empty data folders, and keep clients away until it is restored.");
        }
        for (TopicImage topic : OwnCluster.topics(own)) {
            if (stage == Stage.NONE
                    || plan.lost
                            .topic(topic.name())
                            .filter(old -> !old.id().equals(topic.id()))
                            .isPresent()) {
                throw OwnCluster.refusal(
                        "A restore needs an empty cluster, but this one has the topic " + topic.name() + ".");
            }
        }
    }

    /** Deleted records would be reported as restored, or a topic would get a folder that is being emptied. */
    private void requireNoDeletedTopic() {
        List<String> retired = TierTables.keys(own, TierTables.RETIRED);
        for (TopicImage topic : OwnCluster.topics(plan.lost)) {
            if (plan.wasUntiered(topic)) {
                throw OwnCluster.refusal(
                        "Tiering of topic " + topic.name()
                                + " was turned off after an earlier attempt, which deleted its records. Restore into a new cluster with empty data folders.");
            }
            if (retired.stream().anyMatch(folder -> folder.contains("/" + topic.id() + "."))) {
                throw OwnCluster.refusal(
                        "The remote records of topic " + topic.name()
                                + " were deleted from this cluster after an earlier attempt. Restore into a new cluster with empty data folders.");
            }
        }
    }

    /** Each unit stays within one step. */
    private void commit(List<List<MetadataRecord>> units) {
        Iterator<List<MetadataRecord>> rest = units.iterator();
        while (rest.hasNext()) {
            List<MetadataRecord> step = new ArrayList<>();
            long bytes = 0;
            while (bytes < STEP_BYTES && rest.hasNext()) {
                List<MetadataRecord> unit = rest.next();
                step.addAll(unit);
                bytes += unit.stream()
                        .mapToLong(record -> RecordCodec.bytes(record).length)
                        .sum();
            }
            revision = cluster.commit(revision, step);
        }
    }

    /** Replaces what the group has committed here: a consumer that came too early may have skipped records. */
    private void commitOffsets(String group, SavedPositions saved) {
        List<GroupRequest.NewOffset> offsets = new ArrayList<>();
        for (SavedPosition one : saved.getPositionsList()) {
            TopicPartition id = SnapshotUploads.partition(one);
            if (plan.parts.containsKey(id)) {
                offsets.add(new GroupRequest.NewOffset(
                        id, plan.clamp(id, one.getOffset()), OptionalInt.empty(), one.getMetadata()));
            }
        }
        offsets.stream().gather(Gatherers.windowFixed(OFFSETS_AT_ONCE)).forEach(some -> {
            var request = new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, false);
            Optional<Fault> fault =
                    switch (cluster.groups().ask(request, OwnCluster.TIMEOUT_MS).join()) {
                        case Outcome.Ok<GroupAnswer.Committed>(var done) ->
                            done.results().stream().flatMap(Optional::stream).findFirst();
                        case Outcome.Refused<GroupAnswer.Committed> refused -> Optional.of(refused.fault());
                    };
            if (fault.isPresent()) {
                throw OwnCluster.refusal(
                        "Group " + group + " rejects its offsets with " + fault.get() + "; it must have no members.");
            }
        });
    }
}
