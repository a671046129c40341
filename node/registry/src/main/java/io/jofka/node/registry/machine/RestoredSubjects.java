package io.jofka.node.registry.machine;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds subjects of a saved registry to another, with their ids. Throws a {@link RegistryError} for an id, GUID or version that means
 * something else there. Pure.
 */
public final class RestoredSubjects {
    private final RegistryState saved;
    private final List<Map<String, Optional<ByteString>>> steps = new ArrayList<>();
    private final Set<Integer> coveredIds = new HashSet<>();
    private final Set<String> changedSubjects = new TreeSet<>();
    private RowDraft draft;
    private int addedVersions;

    public RestoredSubjects(FeatureTable own, FeatureTable saved) {
        this.saved = new RegistryState(saved);
        this.draft = new RowDraft(new RegistryState(own));
    }

    /** Whether a registry has all that a saved one has, so that no record can need more. */
    public static boolean hasAll(FeatureTable own, FeatureTable saved) {
        return saved.rows().entrySet().stream()
                .allMatch(row -> row.getKey().equals(RowKeys.TOTALS)
                        || row.getValue().equals(own.rows().get(row.getKey())));
    }

    /** @param strategy the topic's {@code schema.subjects} */
    public void addTopic(String topic, String newName, String strategy, Predicate<String> mayAdd) {
        for (String subject :
                saved.subjects(strategy.equals("record") ? "" : topic + "-").toList()) {
            boolean isOwn = strategy.equals("topic")
                    ? subject.equals(topic + "-key") || subject.equals(topic + "-value")
                    : !subject.endsWith("-key") && !subject.endsWith("-value");
            if (isOwn && mayAdd.test(subject)) {
                addSubject(subject, strategy.equals("record") ? subject : newName + subject.substring(topic.length()));
            }
        }
    }

    /** Adds a subject for each schema that records name. Call it after the topics. */
    public void addUsed(SchemaUses uses, Predicate<String> mayAdd) {
        uses.originsById().forEach((id, origins) -> {
            Stream<String> subjects = origins.isEmpty() && !coveredIds.contains(id)
                    ? saved.usages(id)
                            .map(RegistryState.Usage::subject)
                            .filter(mayAdd)
                            .sorted()
                            .limit(1)
                    : origins.stream().filter(mayAdd);
            subjects.toList().forEach(subject -> addSubject(subject, subject));
        });
        reserve(uses.retired());
    }

    /** Adds all subjects, the global settings that are not set, and the ids of permanently deleted schemas. */
    public void addAll() {
        reserve(saved.retired().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        draft.raiseMaxId(saved.maxId());
        saved.subjects("").forEach(subject -> addSubject(subject, subject));
        addSettings(RegistryState.GLOBAL, RegistryState.GLOBAL);
    }

    private void reserve(Map<Integer, RetiredId> retired) {
        retired.forEach((id, fingerprint) -> {
            if (!draft.state().retiredIdsBucket(id).containsIds(id)
                    || draft.state().hasSchema(id)) {
                var _ = new IdReservation(draft, saved.maxId(), Map.of(id, fingerprint)).decide(RegistryState.IMPORT);
                endStep();
            }
        });
    }

    private void addSubject(String subject, String name) {
        boolean wasDeleted = !draft.state().hasVersions(name, false);
        saved.versions(subject, true).forEach(version -> addVersion(name, version, wasDeleted));
        addSettings(subject, name);
    }

    /** What is set here stays. */
    private void addSettings(String subject, String name) {
        StoredSubject.Builder settings = saved.settings(subject).toBuilder();
        if (settings.getMode().equals(RegistryState.IMPORT)) {
            settings.clearMode();
        }
        StoredSubject own = draft.state().settings(name);
        StoredSubject merged = settings.mergeFrom(own).build();
        if (!merged.equals(own)) {
            draft.putSettings(name, merged);
            changedSubjects.add(name);
        }
        endStep();
    }

    private void addVersion(String subject, StoredVersion version, boolean revives) {
        int id = version.getId();
        StoredSchema schema = saved.requireSchema(id);
        if (!draft.state().hasSchema(id)) {
            schema.getReferencesList()
                    .forEach(reference -> addVersion(
                            reference.getSubject(),
                            saved.requireVersion(reference.getSubject(), reference.getVersion(), true),
                            false));
        }
        coveredIds.add(id);
        Optional<StoredVersion> present = draft.state().version(subject, version.getNumber(), true);
        AddVersion addition =
                AddVersion.newBuilder().setSchema(schema).setVersion(version).build();
        // a trial, which applies the rules of an import
        if (new VersionAddition(new RowDraft(draft.state()), subject, addition)
                        .decide(RegistryState.IMPORT)
                        .getStatus()
                != RegistryReply.Status.DONE) {
            throw RegistryError.notPermitted("What version " + version.getNumber() + " of subject '" + subject
                    + "' references is another schema here.");
        }
        if (present.isEmpty() || (revives && !version.getDeleted())) {
            // first, so that clients that register meanwhile get none of the saved ids
            draft.raiseMaxId(saved.maxId());
            if (!draft.state().hasSchema(id)) {
                draft.addSchema(id, schema);
            }
            draft.putVersion(subject, version);
            changedSubjects.add(subject);
            addedVersions++;
            endStep();
        }
    }

    private void endStep() {
        if (!draft.rows().isEmpty()) {
            steps.add(draft.rows());
            draft = new RowDraft(draft.state());
        }
    }

    /** The rows of each step are to be committed together. */
    public List<Map<String, Optional<ByteString>>> steps() {
        return steps;
    }

    /** The registry after all steps. */
    public FeatureTable table() {
        return draft.state().table();
    }

    public int addedVersions() {
        return addedVersions;
    }

    /** The global settings have the empty name. */
    public Set<String> changedSubjects() {
        return changedSubjects;
    }
}
