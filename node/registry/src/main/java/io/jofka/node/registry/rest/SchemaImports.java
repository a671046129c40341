package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaRequest;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.DeleteVersions;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.Optional;
import java.util.function.Supplier;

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
