package io.jofka.node.registry.machine;

import io.jofka.node.common.Invariant;
import io.jofka.node.registry.proto.MoveVersion;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.List;
import java.util.Optional;

/** Decides the deletion of a version or of a whole subject. */
record VersionDeletion(RowDraft draft, String subject, boolean permanent, boolean withdraws) {
    /** @param number 0 for all versions */
    RegistryReply decide(int number) {
        draft.state().requireSubject(subject, true);
        List<StoredVersion> versions = number == 0 ? all() : List.of(one(number));
        versions.forEach(version -> requireUnreferenced(version, number == 0));
        if (permanent) {
            return remove(versions);
        }
        List<StoredVersion> newest =
                draft.state().newestFirst(subject, false).limit(2).toList();
        boolean isRollback = newest.size() == 2 && versions.equals(newest.subList(0, 1));
        // a rollback also withdraws the versions above its target that were deleted before
        List<StoredVersion> changed = isRollback
                ? draft.state()
                        .newestFirst(subject, true)
                        .takeWhile(version -> !version.equals(newest.getLast()))
                        .toList()
                : versions;
        changed.forEach(version -> draft.putVersion(
                subject,
                version.toBuilder()
                        .setDeleted(true)
                        .setWithdrawn(isRollback || withdraws)
                        .build()));
        return RegistryReply.newBuilder().addAllVersions(versions).build();
    }

    /** Frees the number of a version. Its id stays valid, and the schemas that reference it follow it. Can be repeated. */
    RegistryReply move(MoveVersion move) {
        RegistryState state = draft.state();
        String lost = RegistryState.lost(subject, move.getId());
        state.version(subject, move.getNumber(), true)
                .filter(one -> one.getId() == move.getId())
                .ifPresent(version -> {
                    StoredVersion first = StoredVersion.newBuilder()
                            .setNumber(1)
                            .setId(move.getId())
                            .setDeleted(move.getDeleted())
                            .setKeepsProducers(true)
                            .build();
                    if (lost.equals(subject)
                            || state.version(lost, 1, true).orElse(first).getId() != move.getId()) {
                        throw RegistryError.notPermitted("Version 1 of subject '" + lost + "' is taken.");
                    }
                    draft.putVersion(lost, state.version(lost, 1, false).orElse(first));
                    state.referrers(subject, move.getNumber()).forEach(id -> {
                        StoredSchema.Builder schema = state.requireSchema(id).toBuilder();
                        schema.getReferencesBuilderList().stream()
                                .filter(to -> to.getSubject().equals(subject) && to.getVersion() == move.getNumber())
                                .forEach(to -> to.setSubject(lost).setVersion(1));
                        draft.replaceSchema(id, schema.build());
                    });
                    draft.removeVersion(subject, version);
                });
        if (draft.bytes() > 2 * RegistryMachine.BATCH_BYTES) {
            throw RegistryError.overLimit("Too many schemas reference version " + move.getNumber() + " of subject '"
                    + subject + "' to move it.");
        }
        return RegistryMachine.reply(RegistryReply.Status.DONE);
    }

    private List<StoredVersion> all() {
        boolean live = draft.state().hasVersions(subject, false);
        if (permanent && live) {
            throw new RegistryError(
                    40405, "Subject '" + subject + "' was not deleted first before being permanently deleted");
        }
        if (!permanent && !live) {
            throw new RegistryError(
                    40404, "Subject '" + subject + "' was soft deleted.Set permanent=true to delete permanently");
        }
        return draft.state().versions(subject, permanent).toList();
    }

    private StoredVersion one(int number) {
        StoredVersion version =
                draft.state().requireVersion(subject, number, permanent || number != RegistryState.LATEST);
        String name = "Subject '" + subject + "' Version " + version.getNumber();
        if (permanent && !version.getDeleted()) {
            throw new RegistryError(40407, name + " was not deleted first before being permanently deleted");
        }
        if (!permanent && !withdraws && version.getDeleted()) {
            throw new RegistryError(40406, name + " was soft deleted. Set permanent=true to delete permanently");
        }
        return version;
    }

    /** Soft-deleted schemas still decode records, so they keep what they reference from a permanent deletion. */
    private void requireUnreferenced(StoredVersion version, boolean wholeSubject) {
        Optional<RegistryState.Usage> referrer = draft.state()
                .referrers(subject, version.getNumber())
                .flatMap(draft.state()::usages)
                .filter(usage -> permanent || !usage.version().getDeleted())
                .filter(usage -> !wholeSubject || !usage.subject().equals(subject))
                .findFirst();
        if (referrer.isPresent()) {
            throw new RegistryError(
                    42206,
                    "One or more references exist to the schema in version " + version.getNumber() + " of subject '"
                            + subject + "'. First delete the versions with the schema id "
                            + referrer.get().version().getId() + (permanent ? " permanently." : "."));
        }
    }

    /** Removes as many as one change can hold, and never one that a remaining version references. */
    private RegistryReply remove(List<StoredVersion> versions) {
        RegistryReply.Builder reply = RegistryReply.newBuilder();
        for (StoredVersion version : versions.reversed()) {
            if (draft.bytes() < RegistryMachine.BATCH_BYTES
                    && draft.state()
                            .referrers(subject, version.getNumber())
                            .findAny()
                            .isEmpty()) {
                draft.removeVersion(subject, version);
                reply.addVersions(version);
            } else {
                reply.setStatus(RegistryReply.Status.PARTIAL);
            }
        }
        Invariant.check(reply.getVersionsCount() > 0, "the versions of %s reference each other", subject);
        return reply.build();
    }
}
