package io.jofka.node.registry.machine;

import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.Optional;

/** Decides a registration or an import. Both can be repeated. */
record VersionAddition(RowDraft draft, String subject, AddVersion command) {
    static final int MAX_VERSIONS = 10_000;

    RegistryReply decide(String mode) {
        boolean importing = command.getVersion().getId() > 0;
        for (StoredReference reference : command.getSchema().getReferencesList()) {
            if (draft.state()
                    .version(reference.getSubject(), reference.getVersion(), importing)
                    .filter(version -> version.getId() == reference.getId())
                    .isEmpty()) {
                return RegistryMachine.reply(RegistryReply.Status.STALE);
            }
        }
        return importing ? importVersion(mode) : register(mode);
    }

    private RegistryReply register(String mode) {
        RegistryState state = draft.state();
        StoredSchema schema = command.getSchema();
        int wanted = command.getVersion().getNumber();
        Optional<StoredVersion> existing =
                state.find(subject, schema, false).filter(version -> wanted == 0 || wanted == version.getNumber());
        if (existing.isPresent()) {
            return store(existing.get());
        }
        RegistryMachine.requireReadWrite(subject, mode);
        if (!state.checkBasis(subject).equals(command.getBasis())) {
            return RegistryMachine.reply(RegistryReply.Status.STALE);
        }
        int number = nextVersion();
        if (wanted != 0 && wanted != number) {
            throw RegistryError.invalidSchema("the next version is " + number + ", not " + wanted + ".");
        }
        int id = state.idsOfForm(schema)
                .filter(this::hasThisSchema)
                .findFirst()
                .orElseGet(() -> next(state.maxId(), "schema id"));
        int parent = state.newestFirst(subject, false)
                .findFirst()
                .map(StoredVersion::getNumber)
                .orElse(0);
        StoredVersion.Builder version =
                StoredVersion.newBuilder().setNumber(number).setId(id);
        return store((parent == number - 1 ? version : version.setParent(parent)).build());
    }

    private RegistryReply importVersion(String mode) {
        RegistryMachine.requireImport(subject, mode);
        RegistryState state = draft.state();
        StoredVersion version = command.getVersion();
        int id = version.getId();
        requireNoIdConflict(id);
        int number = version.getNumber() > 0
                ? version.getNumber()
                : state.versionsWith(subject, id)
                        .map(StoredVersion::getNumber)
                        .max(Integer::compare)
                        .orElseGet(this::nextVersion);
        int present = state.version(subject, number, true).orElse(version).getId();
        if (present != id) {
            throw RegistryError.notPermitted(
                    "Version " + number + " of subject '" + subject + "' has the id " + present + ", not " + id + ".");
        }
        return store(version.toBuilder().setNumber(number).build());
    }

    private void requireNoIdConflict(int id) {
        String rejection = "Overwrite new schema with id " + id + " is not permitted: ";
        String guid = command.getSchema().getGuid();
        if (draft.state().hasSchema(id)) {
            if (!hasThisSchema(id)) {
                throw RegistryError.notPermitted(rejection + "another schema has this id.");
            }
            if (!guid.isEmpty() && !guid.equals(draft.state().requireSchema(id).getGuid())) {
                throw RegistryError.notPermitted(rejection + "it has another GUID here.");
            }
            return;
        }
        RetiredId now = SchemaIdentity.fingerprint(command.getSchema());
        RetiredId before = draft.state().retiredIdsBucket(id).getIdsOrDefault(id, now);
        // a dry run cannot parse a schema whose references are still to be imported
        boolean parsed = !command.getSchema().getForm().isEmpty();
        if (parsed
                ? before.getIdentityHash() != now.getIdentityHash()
                : !guid.isEmpty() && before.getGuidHash() != now.getGuidHash()) {
            throw RegistryError.notPermitted(
                    rejection + "a permanently deleted schema had this id, and records may still name it.");
        }
        if (!guid.isEmpty() && isGuidInUse(guid)) {
            throw RegistryError.notPermitted("Another schema has the GUID " + guid + ".");
        }
        if (!guid.isEmpty() && parsed && isGuidRetired(guid)) {
            throw RegistryError.notPermitted(
                    "A permanently deleted schema had the GUID " + guid + ", and records may still name it.");
        }
    }

    private RegistryReply store(StoredVersion given) {
        StoredVersion version = command.getAsSaved()
                ? given
                : given.toBuilder()
                        .setKeepsProducers(draft.state()
                                .version(subject, given.getNumber(), true)
                                .map(StoredVersion::getKeepsProducers)
                                .orElse(true))
                        .build();
        if (!draft.state().hasSchema(version.getId())) {
            String guid = command.getSchema().getGuid();
            draft.addSchema(
                    version.getId(),
                    command.getSchema().toBuilder()
                            .setGuid(guid.isEmpty() ? unusedGuid() : guid)
                            .build());
        }
        draft.putVersion(subject, version);
        if (draft.state().versionCount(subject) > MAX_VERSIONS) {
            throw RegistryError.overLimit(
                    "A subject may have at most " + MAX_VERSIONS + " versions. Delete some permanently.");
        }
        return RegistryReply.newBuilder()
                .addVersions(version)
                .setSchema(draft.state().requireSchema(version.getId()))
                .build();
    }

    /** Records may still name the GUID of a deleted schema that had this text, but referenced other types. */
    private String unusedGuid() {
        for (int collisions = 0; ; collisions++) {
            String guid = SchemaIdentity.guid(command.getSchema(), collisions);
            if (!isGuidRetired(guid) && !isGuidInUse(guid)) {
                return guid;
            }
        }
    }

    private boolean isGuidRetired(String guid) {
        long identity = SchemaIdentity.fingerprint(command.getSchema()).getIdentityHash();
        return draft.state().retiredGuidsBucket(guid.hashCode()).getIdentitiesOrDefault(guid.hashCode(), identity)
                != identity;
    }

    private boolean isGuidInUse(String guid) {
        return !draft.state().idsOfGuid(guid).limit(1).allMatch(this::hasThisSchema);
    }

    private boolean hasThisSchema(int id) {
        return SchemaIdentity.areEqual(command.getSchema(), draft.state().requireSchema(id));
    }

    private int nextVersion() {
        return next(draft.state().highestVersion(subject), "version number");
    }

    private static int next(int last, String what) {
        if (last == Integer.MAX_VALUE) {
            throw RegistryError.overLimit("The highest possible " + what + " has been used.");
        }
        return last + 1;
    }
}
