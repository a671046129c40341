package io.jofka.node.registry.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredTotals;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The rows that one command changes, with the state that results. Keeps the indexes right. */
final class RowDraft {
    private final Map<String, Optional<ByteString>> rows = new HashMap<>();
    private RegistryState state;
    private long bytes;

    RowDraft(RegistryState state) {
        this.state = state;
    }

    RegistryState state() {
        return state;
    }

    Map<String, Optional<ByteString>> rows() {
        return rows;
    }

    /** At least the size of the change. */
    long bytes() {
        return bytes;
    }

    void raiseMaxId(int id) {
        if (id > state.maxId()) {
            put(RowKeys.TOTALS, StoredTotals.newBuilder().setMaxId(id).build());
        }
    }

    void addSchema(int id, StoredSchema schema) {
        Invariant.check(!state.hasSchema(id), "schema %s is added twice", id);
        putSchema(id, schema);
    }

    private void putSchema(int id, StoredSchema schema) {
        put(RowKeys.key(RowKeys.SCHEMAS, id), schema);
        index(id, schema, Optional.of(ByteString.EMPTY));
        raiseMaxId(id);
    }

    /** For a schema whose references follow a version to another subject. */
    void replaceSchema(int id, StoredSchema schema) {
        StoredSchema before = state.requireSchema(id);
        Invariant.check(before.getText().equals(schema.getText()), "schema %s gets another text", id);
        index(id, before, Optional.empty());
        putSchema(id, schema);
    }

    void putVersion(String subject, StoredVersion version) {
        int number = version.getNumber();
        Invariant.check(state.hasSchema(version.getId()), "version %s of %s has no schema", number, subject);
        Invariant.check(
                state.version(subject, number, true).orElse(version).getId() == version.getId(),
                "version %s of %s gets another id",
                number,
                subject);
        put(RowKeys.key(RowKeys.versions(subject), version.getNumber()), version);
        set(
                RowKeys.key(RowKeys.usages(version.getId(), subject), version.getNumber()),
                Optional.of(ByteString.copyFromUtf8(subject)));
        if (!state.table().rows().containsKey(RowKeys.SUBJECTS + subject)) {
            put(RowKeys.SUBJECTS + subject, StoredSubject.getDefaultInstance());
        }
    }

    /** Also removes a schema that is no longer used, and the settings of a subject that has no versions left. */
    void removeVersion(String subject, StoredVersion version) {
        int id = version.getId();
        Invariant.check(
                state.referrers(subject, version.getNumber()).findAny().isEmpty(),
                "version %s of %s is removed while it is referenced",
                version.getNumber(),
                subject);
        set(RowKeys.key(RowKeys.versions(subject), version.getNumber()), Optional.empty());
        set(RowKeys.key(RowKeys.usages(id, subject), version.getNumber()), Optional.empty());
        if (state.usages(id).findAny().isEmpty()) {
            StoredSchema schema = state.requireSchema(id);
            set(RowKeys.key(RowKeys.SCHEMAS, id), Optional.empty());
            index(id, schema, Optional.empty());
            retire(id, SchemaIdentity.fingerprint(schema));
        }
        if (state.versionCount(subject) == 0) {
            set(RowKeys.SUBJECTS + subject, Optional.empty());
        }
    }

    void retire(int id, RetiredId fingerprint) {
        int guidHash = fingerprint.getGuidHash();
        put(
                RowKeys.retired(id),
                state.retiredIdsBucket(id).toBuilder().putIds(id, fingerprint).build());
        put(
                RowKeys.retiredGuid(guidHash),
                state.retiredGuidsBucket(guidHash).toBuilder()
                        .putIdentities(guidHash, fingerprint.getIdentityHash())
                        .build());
    }

    void putSettings(String subject, StoredSubject settings) {
        set(
                RowKeys.SUBJECTS + subject,
                Optional.of(settings.toByteString()).filter(row -> !row.isEmpty() || state.versionCount(subject) > 0));
    }

    private void index(int id, StoredSchema schema, Optional<ByteString> value) {
        set(RowKeys.key(RowKeys.lookupHashPrefix(schema.getLookupForm()), id), value);
        set(RowKeys.key(RowKeys.guid(schema.getGuid()), id), value);
        for (StoredReference reference : schema.getReferencesList()) {
            set(RowKeys.key(RowKeys.referrers(reference.getSubject(), reference.getVersion()), id), value);
        }
    }

    private void put(String key, MessageLite row) {
        set(key, Optional.of(row.toByteString()));
    }

    private void set(String key, Optional<ByteString> value) {
        FeatureTable table = state.table();
        if (!value.equals(Optional.ofNullable(table.rows().get(key)))) {
            rows.put(key, value);
            bytes += FeatureTable.size(key, value.orElse(ByteString.EMPTY));
            state = new RegistryState(table.with(table.revision(), Map.of(key, value)));
        }
    }
}
