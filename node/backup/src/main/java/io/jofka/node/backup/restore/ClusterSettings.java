package io.jofka.node.backup.restore;

import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.Lineage;
import io.jofka.node.backup.proto.Lineage.Stage;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.registry.machine.RecoveredIds;
import io.jofka.node.rest.CallerAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the metadata that a whole cluster gets before its topics. Pure.
 *
 * @param notes receives what the operator should know
 */
record ClusterSettings(RestoreChecks checks, List<Finding> notes) {
    /** No inner list may be split. */
    List<List<MetadataRecord>> steps() {
        RestoreInput input = checks.input();
        MetadataImage saved = input.savedImage();
        RestoredAccess access = access(input);
        notes.addAll(access.notes(input.stage() != Stage.TOPICS));
        checks.reportAccess(notes);
        noteOmissions(input);
        List<List<MetadataRecord>> steps = new ArrayList<>();
        if (input.stage() == Stage.NONE) {
            // the block starts at zero, so the controller rejects it once this cluster has assigned an id
            steps.add(List.of(
                    new MetadataRecord.ProducerIdBlock(-1, 0, saved.nextProducerId() + RecoveryMargins.PRODUCER_IDS),
                    lineage(input, Stage.SETTINGS)));
        }
        if (input.stage() != Stage.TOPICS) {
            steps.addAll(access.stepsWithSettings(settings(saved, input.ownImage())));
            steps.add(Stream.concat(
                            RecoveredIds.skipIdsRecord(saved, 1).stream(), Stream.of(lineage(input, Stage.TOPICS)))
                    .toList());
        }
        return steps;
    }

    /** The steps that follow the topics and their readers. */
    static List<List<MetadataRecord>> admission(RestoreInput input) {
        return access(input).admission(input.stage() != Stage.TOPICS);
    }

    private static RestoredAccess access(RestoreInput input) {
        return new RestoredAccess(
                input.savedImage().access(),
                input.ownImage().access(),
                RestoreChecks.wasEnforced(
                        input.backup().getMetadata(), input.savedImage().nodeConfigs("")),
                CallerAccess.current().caller().login().principal().toString());
    }

    static MetadataRecord lineage(RestoreInput input, Stage next) {
        String generation = input.source().directory().generation();
        Lineage lineage = SavedImages.lineage(input.savedImage()).toBuilder()
                .setStage(next)
                .setSource(generation)
                .putAncestors(generation, input.source().listed().timeMs())
                .setFingerprint(input.source().listed().key())
                .build();
        return RestoreInput.row(TierTables.RESTORE, "lineage", Optional.of(lineage.toByteString()));
    }

    private void noteOmissions(RestoreInput input) {
        MetadataImage saved = input.savedImage();
        saved.allNodeConfigs().keySet().stream()
                .filter(key -> isTiedToNodes(key) && !key.startsWith(BalanceState.NAME))
                .forEach(key -> notes.add(Finding.note(
                        "node-settings-not-restored",
                        NamedConfigs.owner(key).toString(),
                        "The settings of " + NamedConfigs.owner(key) + " are not restored: the nodes are new.")));
        saved.topics().stream()
                .filter(topic -> !BalanceState.pins(saved, topic.id()).isEmpty())
                .forEach(topic -> notes.add(Finding.note(
                        "pins-not-restored",
                        topic.name(),
                        "The pins of topic " + topic.name() + " are not restored: the nodes are new.")));
        BackupSource source = input.source().source();
        for (BackupStore directory : source.generations()) {
            source.newest(directory, _ -> true, _ -> true)
                    .filter(other -> other.backup()
                            .getMetadata()
                            .getAncestorsList()
                            .contains(input.source().directory().generation()))
                    .ifPresent(other -> notes.add(Finding.note(
                            "later-generation",
                            directory.generation(),
                            "Generation " + directory.generation() + " was restored from this one, and last saved at "
                                    + other.listed().time() + ". Its records and changes are not included.")));
        }
    }

    /** Settings, schemas and quotas. */
    private static List<MetadataRecord> settings(MetadataImage saved, MetadataImage own) {
        return ImageRecords.of(saved).stream()
                .filter(record -> switch (record) {
                    case MetadataRecord.NodeConfig config -> !isTiedToNodes(config.node());
                    case MetadataRecord.UserSeed _ -> own.users().seed().isEmpty();
                    case MetadataRecord.Quota quota ->
                        !own.access().quotas().of(quota.entity()).containsKey(quota.key());
                    case MetadataRecord.TableChange change -> change.table().equals(FeatureTable.SCHEMAS);
                    default -> false;
                })
                .map(record ->
                        record instanceof MetadataRecord.NodeConfig config ? withoutOwnKeys(config, own) : record)
                .toList();
    }

    /** What is set in this cluster stays, such as its security mode. */
    private static MetadataRecord withoutOwnKeys(MetadataRecord.NodeConfig config, MetadataImage own) {
        Map<String, Optional<String>> entries = new HashMap<>(config.entries());
        entries.remove(NodeConfigKeys.RECOVERY_MODE);
        // it describes the nodes, which are new
        entries.remove(NodeConfigKeys.SECURITY_REQUIRED);
        entries.keySet().removeAll(own.nodeConfigs(config.node()).keySet());
        return new MetadataRecord.NodeConfig(config.node(), entries);
    }

    /** The settings of one node, and the pins of a topic. */
    private static boolean isTiedToNodes(String configKey) {
        return !configKey.isEmpty()
                && !configKey.equals(BalanceState.NAME)
                && NamedConfigs.of(configKey).isEmpty();
    }
}
