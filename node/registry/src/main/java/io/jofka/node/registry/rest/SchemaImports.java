package io.jofka.node.registry.rest;

import static io.jofka.node.registry.machine.SchemaCopy.in;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.jofka.api.model.Finding;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.SchemaCopy;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Turns what another registry has into a value, and carries out plans. Thread-safe; blocks, and throws a {@link RegistryError}. */
public record SchemaImports(RegistryReads reads, Supplier<RegistryChanges> changes, long maxBytes) {
    private static final RegistryState EMPTY = new RegistryState(FeatureTable.EMPTY);

    /** The registry in the {@code schemas.json} of an earlier version's backup. */
    public FeatureTable tableOf(JsonNode saved) {
        SchemaCopy.Source source = read(saved, SchemaCopy.Policy.RESTORE, "", EMPTY);
        if (!source.unread().isEmpty()) {
            throw RegistryError.notPermitted(source.unread().getFirst().message());
        }
        return source.state().table();
    }

    /** Parses a {@code SchemaImport} of the REST API. A version without a text has the schema with its id in {@code known}. */
    public SchemaCopy.Source read(JsonNode saved, SchemaCopy.Policy policy, String origin, RegistryState known) {
        RegistryMachine machine = new RegistryMachine(EMPTY, Long.MAX_VALUE);
        List<Finding> unread = new ArrayList<>();
        Set<Integer> withoutGuid = new HashSet<>();
        Map<String, JsonNode> waiting = new LinkedHashMap<>();
        saved.path("versions").forEach(version -> waiting.put(name(version), version));
        while (!waiting.isEmpty()) {
            List<JsonNode> ready = waiting.values().stream()
                    .filter(one -> one.path("references").valueStream().noneMatch(to -> waiting.containsKey(name(to))))
                    .toList();
            // versions that reference each other are rejected
            for (JsonNode one : ready.isEmpty() ? List.copyOf(waiting.values()) : ready) {
                waiting.remove(name(one));
                int id = one.path("id").asInt();
                try {
                    machine.require(addition(machine.state(), one, known));
                    if (one.path("guid").asText("").isEmpty()) {
                        withoutGuid.add(id);
                    }
                } catch (RegistryError e) {
                    unread.add(policy.rejection(
                            one.path("subject").asText(), one.path("version").asInt(), id, e));
                }
            }
        }
        saved.path("settings").forEach(settings -> addSettings(machine, settings, unread));
        var ids = in(RegistryState.GLOBAL).setMaxId(saved.path("maxId").asInt());
        ids.putAllRetired(DeletedIds.parse(saved.path("deletedIds").valueStream()));
        machine.require(ids.build());
        return new SchemaCopy.Source(machine.state(), origin, withoutGuid, unread);
    }

    private static String name(JsonNode version) {
        return "version " + version.path("version").asText() + " of "
                + version.path("subject").asText();
    }

    private RegistryCommand addition(RegistryState state, JsonNode version, RegistryState known) {
        SchemaRequest request = RegistryBodies.schema(
                () -> RegistryCall.validSubject(version.path("subject").asText()), version, (_, _, _) -> {});
        if (request.version().getId() == 0 || request.version().getNumber() == 0) {
            throw RegistryError.invalidSchema("the version has no id or no number.");
        }
        for (JsonNode to : version.path("references")) {
            if (state.version(to.path("subject").asText(), to.path("version").asInt(), true)
                    .isEmpty()) {
                throw new RegistryError(42201, "It references " + name(to) + ", which is missing.");
            }
        }
        var schema = known.schema(request.version().getId());
        if (schema.isEmpty() || version.has("schema")) {
            return changes.get().importCommand(state, request);
        }
        var add = AddVersion.newBuilder().setSchema(schema.get()).setVersion(request.version());
        return in(request.subject()).setAdd(add).build();
    }

    private static void addSettings(RegistryMachine machine, JsonNode settings, List<Finding> unread) {
        String subject = settings.path("subject").asText();
        String scope = subject.isEmpty() ? "the global setting %s" : "the setting %s of %s";
        settings.path("values").forEachEntry((key, value) -> {
            try {
                RegistryCommand.Builder command = in(subject.isEmpty() ? subject : RegistryCall.validSubject(subject));
                if (key.equals("mode")) {
                    String mode = SettingRoutes.validMode(value.asText());
                    command.setMode(SetMode.newBuilder().setMode(mode).setForce(true));
                } else if (SettingRoutes.NAMES.contains(key)) {
                    JsonNode one = JsonNodeFactory.instance.objectNode().set(key, value);
                    command.setConfig(SetConfig.newBuilder().putAllValues(SettingRoutes.values(one)));
                } else if (value.asText().equals("false")) {
                    return;
                }
                machine.require(command.build());
            } catch (RegistryError e) {
                String what = scope.formatted(key + "=" + (value.isValueNode() ? value.asText() : value), subject);
                unread.add(Finding.note(
                        SchemaCopy.UNSUPPORTED, subject, "Cannot import " + what + ": Jofka does not have it.", ""));
            }
        });
    }

    /** Stops at the first change that fails. A new plan then has the rest. */
    public void apply(SchemaCopy.Plan plan) {
        for (SchemaCopy.Change change : plan.changes()) {
            RegistryCommand command = change.command();
            int added = command.getAdd().getVersion().getNumber();
            Map.Entry<String, String> audit = switch (command.getChangeCase()) {
                case ADD -> Map.entry("importSchema", "version=" + added);
                case MOVE ->
                    Map.entry("moveSchemaVersion", "id=" + command.getMove().getId());
                case CONFIG -> Map.entry("alterSchemaConfig", SettingRoutes.details(command.getConfig()));
                case MODE ->
                    Map.entry("alterSchemaMode", "mode=" + command.getMode().getMode());
                default -> Map.entry("reserveSchemaIds", "maxId=" + command.getMaxId());
            };
            var _ = changes.get().change(audit.getKey(), audit.getValue(), command);
        }
    }

    /** The operation {@code importSchemas}. */
    Map<String, Object> serve(RegistryCall call, RegistrationRights rights) {
        RegistryBodies.requireImport(call.body());
        SchemaCopy.Source source = read(call.body(), SchemaCopy.Policy.IMPORT, "", EMPTY);
        source.state().subjects("").forEach(CallerSchemas::requireSubject);
        String subject = RegistryBodies.text(call.body(), "subject").orElse(RegistryState.GLOBAL);
        if (!subject.isEmpty() && source.unread().isEmpty()) {
            CallerSchemas.requireSubject(subject);
        }
        RegistryState here = reads.awaitLatestState();
        boolean revives = RegistryBodies.flag(call.body(), "revive").orElse(false) || !here.hasVersions(subject, false);
        var selected = List.of(new SchemaCopy.Subject(subject, subject, revives));
        var scope = SchemaCopy.Scope.withIds(selected, source.state());
        SchemaCopy.Plan plan = SchemaCopy.plan(here, source, SchemaCopy.Policy.IMPORT, scope, maxBytes);
        plan.changes().forEach(change -> rights.require(change.command()));
        if (!call.flag("dryRun") && plan.findings().stream().noneMatch(Finding::blocks)) {
            apply(plan);
        }
        var versions = plan.added().stream()
                .map(one -> SchemaViews.subjectVersion(
                        one.getSubject(), one.getAdd().getVersion().getNumber()));
        return Map.of(
                "changes", plan.texts(), "versions", versions.toList(), "findings", plan.findings(), "revive", revives);
    }
}
