package io.jofka.node.tier.restore;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.RestoredSubjects;
import io.jofka.node.registry.machine.SchemaUses;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.tier.backup.BackupContext;
import java.util.List;

/**
 * What the registry lacks of the schemas of restored topics.
 *
 * @param steps the rows of each are to be committed together
 */
record SchemaPlan(List<List<MetadataRecord>> steps, int versions) {
    /** Changes nothing. Blocks, and throws a problem for whatever would stop the restore. */
    static SchemaPlan of(RestoreInput input, List<TopicPlan> topics, List<String> notes) {
        FeatureTable saved = input.savedImage().table(FeatureTable.SCHEMAS);
        if (input.request().isCluster()) {
            // the registry comes with the settings
            RegistryState registry = new RegistryState(saved);
            return new SchemaPlan(
                    List.of(),
                    registry.subjects("").mapToInt(registry::versionCount).sum());
        } else if (!input.request().restoresTopics()
                || !input.request().hasSchemas()
                || saved.rows().isEmpty()) {
            return new SchemaPlan(List.of(), 0);
        }
        RestoredSubjects subjects;
        try {
            subjects = subjects(input, topics, new SchemaUses(saved));
            if (!RestoredSubjects.hasAll(subjects.table(), saved)) {
                subjects = subjects(input, topics, uses(input, topics));
            }
        } catch (RegistryError conflict) {
            throw BackupContext.rejection(
                    "Schemas: " + conflict.getMessage() + " To restore the rest, add --no-schemas.");
        }
        if (!subjects.steps().isEmpty()) {
            CallerAccess.current().require(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER.name());
            notes.add((input.request().isDryRun() ? "Would add " : "Added ")
                    + BackupChooser.count(subjects.addedVersions(), "schema version") + " of "
                    + BackupChooser.count(
                            subjects.changedSubjects().stream()
                                    .filter(name -> !name.isEmpty())
                                    .count(),
                            "subject")
                    + ".");
        }
        return new SchemaPlan(
                subjects.steps().stream()
                        .map(rows ->
                                List.<MetadataRecord>of(new MetadataRecord.TableChange(FeatureTable.SCHEMAS, 0, rows)))
                        .toList(),
                subjects.addedVersions());
    }

    private static RestoredSubjects subjects(RestoreInput input, List<TopicPlan> topics, SchemaUses uses) {
        RestoredSubjects subjects = new RestoredSubjects(
                input.cluster().latestImage().table(FeatureTable.SCHEMAS),
                input.savedImage().table(FeatureTable.SCHEMAS));
        if (input.request().isForAllTopics() && !input.request().isCopy()) {
            subjects.addAll();
        }
        topics.forEach(topic -> subjects.addTopic(
                topic.saved().name(),
                topic.name(),
                topic.configs().getOrDefault("schema.subjects", "topic"),
                _ -> true));
        subjects.addUsed(uses, _ -> true);
        return subjects;
    }

    /** Dead letters and copies name the schemas of other topics. Damage is reported elsewhere. */
    private static SchemaUses uses(RestoreInput input, List<TopicPlan> topics) {
        SchemaUses uses = new SchemaUses(input.savedImage().table(FeatureTable.SCHEMAS));
        var _ = input.cluster()
                .inParallel(
                        RestoreRun.THREADS,
                        topics.stream()
                                .flatMap(topic -> topic.logs().stream())
                                .flatMap(log -> input.source().pieces(log).stream())
                                .toList(),
                        piece -> input.source().read(piece, uses::add));
        return uses;
    }
}
