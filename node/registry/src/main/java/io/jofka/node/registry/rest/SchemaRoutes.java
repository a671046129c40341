package io.jofka.node.registry.rest;

import io.jofka.node.registry.catalog.Attachments;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredSchema;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The operations below {@code /schemas}, and the lists that are the same in every cluster. */
record SchemaRoutes(RegistryReads reads, SchemaParsing parsing, RegistryChanges changes) {
    void addTo(RegistryService service) {
        service.add("getSchemaById", this::byId);
        service.add("getSchemaText", call -> String.valueOf(byId(call).get("schema")));
        service.add(
                "listSchemaSubjects",
                call -> call.page(usages(call).map(RegistryState.Usage::subject).distinct()));
        service.add(
                "listSchemaUsages",
                call -> call.page(usages(call)
                        .map(usage -> SchemaViews.subjectVersion(
                                usage.subject(), usage.version().getNumber()))));
        service.add("getSchemaByGuid", this::byGuid);
        service.add("listSchemas", this::list);
        service.add("getMaxSchemaId", this::maxId);
        service.add("raiseMaxSchemaId", this::raiseMaxId);
        service.add("listSchemaTypes", _ -> List.of(SchemaType.values()).reversed());
        service.add("listSchemaContexts", call -> call.page(Stream.of(".")));
        service.add("listAssociationsById", _ -> List.of());
        service.add("listAssociationsByName", _ -> List.of());
    }

    private Map<String, Object> byId(RegistryCall call) {
        int id = call.id();
        reads.askSources(Integer.toString(id));
        return reads.readLocalFirst(state -> view(state, call, List.of(id)));
    }

    private Map<String, Object> byGuid(RegistryCall call) {
        String guid = RegistryBodies.guid(call.pathParameter("guid")).orElseThrow(RegistryError::noSchema);
        reads.askSources(guid);
        return reads.readLocalFirst(state -> {
            List<Integer> ids = state.idsOfGuid(guid).toList();
            if (ids.isEmpty()) {
                throw RegistryError.noSchema(guid);
            }
            Map<String, Object> view = view(state, call, ids);
            view.put("id", ids.getFirst());
            return view;
        });
    }

    private Map<String, Object> view(RegistryState state, RegistryCall call, List<Integer> ids) {
        StoredSchema schema = state.requireSchema(ids.getFirst());
        SchemaRights.requireSchema(state, ids);
        Map<String, Object> view = new SchemaViews(state, parsing, call).schema(ids.getFirst(), schema);
        if (call.flag("fetchMaxId")) {
            view.put("maxId", state.maxId());
        }
        return view;
    }

    private Stream<RegistryState.Usage> usages(RegistryCall call) {
        int id = call.id();
        boolean deleted = call.flag("deleted");
        reads.askSources(Integer.toString(id));
        return reads.readAfterCatchUp(state -> {
            if (!state.hasSchema(id)) {
                throw RegistryError.noSchema(id);
            }
            SchemaRights.requireSchema(state, List.of(id));
            return state.usages(id)
                    .filter(usage ->
                            (deleted || !usage.version().getDeleted()) && SchemaRights.isVisible(usage.subject()))
                    .sorted(Comparator.comparing(RegistryState.Usage::subject));
        });
    }

    /** Rights are decided before the response begins; texts are decoded while it is sent. */
    private Iterator<Map<String, Object>> list(RegistryCall call) {
        RegistryState state =
                call.flag("complete") ? reads.awaitLatestState() : reads.readAfterCatchUp(Function.identity());
        boolean deleted = call.flag("deleted");
        boolean latestOnly = call.flag("latestOnly");
        String ruleType = call.text("ruleType");
        List<RegistryState.Usage> page = call.page(SchemaRights.subjects(state, call)
                .flatMap(subject -> (latestOnly
                                ? state.newestFirst(subject, deleted).limit(1)
                                : state.versions(subject, deleted))
                        .filter(version -> ruleType.isEmpty()
                                || Attachments.hasRuleOfType(
                                        state.requireSchema(version.getId()).getRuleSet(), ruleType))
                        .map(version -> new RegistryState.Usage(subject, version))));
        SchemaViews views = new SchemaViews(state, parsing, call);
        return page.stream()
                .map(usage -> views.version(usage.subject(), usage.version()))
                .iterator();
    }

    private Map<String, ?> maxId(RegistryCall call) {
        RegistryState state = reads.awaitLatestState();
        return call.flag("deleted")
                ? Map.of(
                        "maxId",
                        state.maxId(),
                        "deleted",
                        state.retired().map(DeletedIds::format).iterator())
                : Map.of("maxId", state.maxId());
    }

    private Map<String, Integer> raiseMaxId(RegistryCall call) {
        int id = RegistryBodies.integer(call.body(), "maxId")
                .filter(given -> given >= 0)
                .orElseThrow(() -> RegistryBodies.invalidMember("maxId", "0 or more"));
        RegistryCommand command = RegistryCommand.newBuilder()
                .setImporting(call.isImport())
                .setMaxId(id)
                .putAllRetired(DeletedIds.parse(call.body()))
                .build();
        RegistryReply reply = call.flag("dryRun")
                ? changes.check(command)
                : changes.change("reserveSchemaIds", "maxId=" + id, command);
        return Map.of("maxId", reply.getMaxId());
    }
}
