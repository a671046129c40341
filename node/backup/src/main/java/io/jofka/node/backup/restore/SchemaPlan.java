package io.jofka.node.backup.restore;

import io.jofka.api.model.Finding;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.RestoredSubjects;
import io.jofka.node.registry.machine.SchemaCopy;
import io.jofka.node.registry.machine.SchemaUses;
import io.jofka.node.rest.CallerAccess;
import java.util.List;

/**
 * What the registry lacks of the schemas of restored topics.
 *
 * @param steps the rows of each are to be committed together
 */
record SchemaPlan(List<List<MetadataRecord>> steps, int versions) {
    /** Changes nothing. Blocks, and throws a problem for whatever would stop the restore. */
    static SchemaPlan of(RestoreInput input, List<TopicPlan> topics, List<Finding> notes) {
        RestoreRequest request = input.request();
        FeatureTable saved = input.savedImage().table(FeatureTable.SCHEMAS);
        if (request.isCluster()) {
            // the registry comes with the settings
            RegistryState registry = new RegistryState(saved);
            int versions =
                    registry.subjects("").mapToInt(registry::versionCount).sum();
            return new SchemaPlan(List.of(), versions);
        } else if (!request.restoresTopics()
                || !request.hasSchemas()
                || saved.rows().isEmpty()) {
            return new SchemaPlan(List.of(), 0);
        }
        RestoredSubjects subjects = new RestoredSubjects(saved, _ -> true);
        topics.forEach(topic -> subjects.addTopic(topic.saved().name(), topic.name(), topic.configs()));
        FeatureTable own = input.cluster().latestImage().table(FeatureTable.SCHEMAS);
        boolean all = request.isForAllTopics() && !request.isCopy();
        SchemaCopy.Plan plan = withoutConflict(subjects.plan(own, new SchemaUses(saved), all));
        if (!subjects.isWithin(plan.result())) {
            plan = withoutConflict(subjects.plan(own, uses(input, topics), all));
        }
        if (!plan.changes().isEmpty()) {
            CallerAccess.current().require(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER.name());
            var changed = plan.changes().stream().map(change -> change.command().getSubject());
            long count = changed.filter(name -> !name.isEmpty()).distinct().count();
            String versions = BackupChooser.count(plan.added().size(), "schema version");
            String verb = request.isDryRun() ? "Would add " : "Added ";
            notes.add(Finding.note(
                    "schemas-added", "", verb + versions + " of " + BackupChooser.count(count, "subject") + "."));
        }
        var steps = plan.changes().stream()
                .map(change -> List.<MetadataRecord>of(
                        new MetadataRecord.TableChange(FeatureTable.SCHEMAS, 0, change.rows())));
        return new SchemaPlan(steps.toList(), plan.added().size());
    }

    private static SchemaCopy.Plan withoutConflict(SchemaCopy.Plan plan) {
        plan.findings().stream().filter(Finding::blocks).findFirst().ifPresent(conflict -> {
            throw BackupContext.rejection(
                    "Schemas: " + conflict.message() + " To restore the rest, leave out the schemas.",
                    "withoutSchemas");
        });
        return plan;
    }

    /** Dead letters and copies name the schemas of other topics. Damage is reported elsewhere. */
    private static SchemaUses uses(RestoreInput input, List<TopicPlan> topics) {
        SchemaUses uses = new SchemaUses(input.savedImage().table(FeatureTable.SCHEMAS));
        var logs = topics.stream().flatMap(topic -> topic.logs().stream());
        var pieces = logs.flatMap(log -> input.source().pieces(log).stream()).toList();
        var _ = input.source().readAll(input.cluster(), pieces, uses::add);
        return uses;
    }
}
