package io.jofka.node.registry.machine;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Adds the subjects of restored topics from a saved registry, with their ids. Pure. */
public final class RestoredSubjects {
    private final RegistryState saved;
    private final RowDraft draft;
    private final Function<String, RuntimeException> conflict;

    /** @param conflict makes the exception for an id or version that means something else here */
    public RestoredSubjects(FeatureTable own, FeatureTable saved, Function<String, RuntimeException> conflict) {
        this.conflict = conflict;
        this.saved = new RegistryState(saved);
        this.draft = new RowDraft(new RegistryState(own));
    }

    /** @param strategy the topic's {@code schema.subjects} */
    public void addTopic(String topic, String newName, String strategy) {
        for (String subject :
                saved.subjects(strategy.equals("record") ? "" : topic + "-").toList()) {
            boolean isOwn = strategy.equals("topic")
                    ? subject.equals(topic + "-key") || subject.equals(topic + "-value")
                    : !subject.endsWith("-key") && !subject.endsWith("-value");
            if (isOwn && !subject.isEmpty()) {
                addSubject(subject, strategy.equals("record") ? subject : newName + subject.substring(topic.length()));
            }
        }
    }

    private void addSubject(String subject, String name) {
        boolean wasDeleted = !draft.state().hasVersions(name, false);
        saved.versions(subject, true).forEach(version -> addVersion(name, version, wasDeleted));
        if (wasDeleted) {
            draft.putSettings(name, saved.settings(subject));
        }
    }

    private void addVersion(String subject, StoredVersion version, boolean revives) {
        int id = version.getId();
        StoredSchema schema = saved.requireSchema(id);
        RetiredId fingerprint = SchemaIdentity.fingerprint(schema);
        Optional<StoredVersion> present = draft.state().version(subject, version.getNumber(), true);
        RetiredId here = draft.state()
                .schema(id)
                .map(SchemaIdentity::fingerprint)
                .orElse(draft.state().retiredIdsBucket(id).getIdsOrDefault(id, fingerprint));
        if (present.orElse(version).getId() != id || here.getIdentityHash() != fingerprint.getIdentityHash()) {
            throw conflict.apply("Version " + version.getNumber() + " of subject '" + subject + "', or its id " + id
                    + ", means another schema in this cluster. Restore under another name, or into a new cluster.");
        }
        if (!draft.state().hasSchema(id)) {
            schema.getReferencesList()
                    .forEach(reference -> addVersion(
                            reference.getSubject(),
                            saved.requireVersion(reference.getSubject(), reference.getVersion(), true),
                            true));
            draft.addSchema(id, schema);
        }
        if (present.isEmpty() || revives) {
            draft.putVersion(subject, version);
        }
    }

    /** To be committed together. */
    public Map<String, Optional<ByteString>> rows() {
        return draft.rows();
    }
}
