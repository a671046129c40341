package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.catalog.Attachments;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Takes over what another registry has, on behalf of the node itself. Thread-safe; blocks, and throws a {@link RegistryError}. */
public record SchemaImports(RegistryReads reads, Supplier<RegistryChanges> changes) {
    private static final RegistryChanges.Rights ALL_RIGHTS = new RegistryChanges.Rights() {
        @Override
        public void requireImport() {}

        @Override
        public void requireNewVersion(String subject) {}
    };

    /** Whether a version is soft-deleted; empty if it does not exist. */
    public Optional<Boolean> isDeleted(String subject, int version) {
        return reads.state().version(subject, version, true).map(StoredVersion::getDeleted);
    }

    /** @param version as a registry returns it, with its id and its number */
    public void add(String subject, JsonNode version, boolean dryRun) {
        SchemaRequest request =
                RegistryBodies.schema(() -> RegistryCall.validSubject(subject), version, (_, _, _) -> {});
        if (request.version().getId() == 0 || request.version().getNumber() == 0) {
            throw RegistryError.invalidSchema("the version has no id or no number.");
        }
        var _ = dryRun
                ? changes.get().dryRun(request, true, ALL_RIGHTS)
                : changes.get().register(request, true, ALL_RIGHTS);
    }

    /** Builds the table of a registry from the {@code schemas.json} of an earlier version's backup. Changes nothing. */
    public FeatureTable tableOf(JsonNode saved) {
        RegistryState state = new RegistryState(FeatureTable.EMPTY);
        List<SchemaRequest> waiting = saved.path("versions")
                .valueStream()
                .map(version -> RegistryBodies.schema(
                        () -> RegistryCall.validSubject(version.path("subject").asText()), version, (_, _, _) -> {}))
                .collect(Collectors.toCollection(ArrayList::new));
        while (!waiting.isEmpty()) {
            RegistryState before = state;
            List<SchemaRequest> ready = waiting.stream()
                    .filter(one -> one.schema().getReferencesList().stream()
                            .allMatch(to -> before.version(to.getSubject(), to.getVersion(), true)
                                    .isPresent()))
                    .toList();
            // without any, the first one names what it lacks
            for (SchemaRequest request : ready.isEmpty() ? List.of(waiting.getFirst()) : ready) {
                state = after(state, changes.get().importCommand(state, request));
            }
            waiting.removeAll(Set.copyOf(ready));
        }
        for (JsonNode settings : saved.path("settings")) {
            String subject = settings.path("subject").asText();
            SetConfig.Builder config = SetConfig.newBuilder();
            settings.path("values")
                    .forEachEntry((name, value) -> config.putValues(
                            name,
                            value instanceof ObjectNode attachment ? Attachments.text(attachment) : value.asText()));
            String mode = config.getValuesOrDefault("mode", "");
            state = after(
                    state,
                    command(subject).setConfig(config.removeValues("mode")).build());
            if (!mode.isEmpty()) {
                state = after(
                        state,
                        command(subject)
                                .setMode(SetMode.newBuilder().setMode(mode).setForce(true))
                                .build());
            }
        }
        RegistryCommand.Builder ids =
                command(RegistryState.GLOBAL).setMaxId(saved.path("maxId").asInt());
        saved.path("deletedIds")
                .forEach(one -> ids.putAllRetired(DeletedIds.parse(JsonNodeFactory.instance
                        .objectNode()
                        .set("deleted", JsonNodeFactory.instance.arrayNode().add(one)))));
        return after(state, ids.build()).table();
    }

    private static RegistryState after(RegistryState state, RegistryCommand command) {
        RegistryMachine machine = new RegistryMachine(state, Long.MAX_VALUE);
        RegistryReply reply = machine.decide(command);
        if (reply.getStatus() != RegistryReply.Status.DONE) {
            throw new RegistryError(reply.getErrorCode(), reply.getMessage());
        }
        return new RegistryState(state.table().with(1, machine.rows()));
    }

    /** Empty if the version does not exist. */
    public Optional<Integer> id(String subject, int version) {
        return reads.state().version(subject, version, true).map(StoredVersion::getId);
    }

    /** Makes a version the first of another subject, so that its number is free and its id stays valid. Can be repeated after a failure. */
    public void move(String subject, int number, String toSubject) {
        RegistryState state = reads.state();
        StoredVersion version = state.requireVersion(subject, number, true);
        StoredSchema schema = state.requireSchema(version.getId());
        var _ = changes.get()
                .register(
                        new SchemaRequest(
                                RegistryCall.validSubject(toSubject),
                                schema,
                                StoredVersion.newBuilder()
                                        .setId(version.getId())
                                        .setNumber(1)
                                        .build(),
                                Optional.of(schema.getMetadata()).filter(text -> !text.isEmpty()),
                                Optional.of(schema.getRuleSet()).filter(text -> !text.isEmpty()),
                                (_, _, _) -> {}),
                        true,
                        ALL_RIGHTS);
        if (!version.getDeleted()) {
            delete(subject, number, false);
        }
        delete(subject, number, true);
    }

    private void delete(String subject, int number, boolean permanent) {
        var _ = changes.get()
                .change(
                        "deleteSchemaVersion",
                        "permanent=" + permanent + " version=" + number,
                        command(subject)
                                .setDelete(DeleteVersions.newBuilder()
                                        .setVersion(number)
                                        .setPermanent(permanent))
                                .build());
    }

    /** New schemas get higher ids from now on. */
    public void reserveIds(int maxId) {
        var _ = changes.get()
                .change(
                        "raiseMaxSchemaId",
                        "maxId=" + maxId,
                        command(RegistryState.GLOBAL).setMaxId(maxId).build());
    }

    /** @param subject empty for the global level */
    public void setCompatibility(String subject, String level) {
        String valid = SettingRoutes.level(level);
        if (!valid.equals(reads.state().config(subject).get(RegistryState.LEVEL))) {
            SetConfig.Builder config = SetConfig.newBuilder().putValues(RegistryState.LEVEL, valid);
            var _ = changes.get()
                    .change(
                            "alterSchemaConfig",
                            RegistryState.LEVEL + "=" + valid,
                            command(subject).setConfig(config).build());
        }
    }

    private static RegistryCommand.Builder command(String subject) {
        return RegistryCommand.newBuilder().setSubject(subject).setImporting(true);
    }
}
