package io.jofka.node.registry.machine;

import io.jofka.node.metadata.FeatureTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects the subjects of a saved registry that some topics need. Pure. */
public final class RestoredSubjects {
    private final RegistryState saved;
    private final Predicate<String> mayAdd;
    private final List<SchemaCopy.Subject> subjects = new ArrayList<>();

    public RestoredSubjects(FeatureTable saved, Predicate<String> mayAdd) {
        this.saved = new RegistryState(saved);
        this.mayAdd = mayAdd;
    }

    /** Whether a registry has all that the saved one has, so that no record can need more. */
    public boolean isWithin(RegistryState own) {
        return saved.table().rows().entrySet().stream()
                .allMatch(row -> row.getKey().equals(RowKeys.TOTALS)
                        || row.getValue().equals(own.table().rows().get(row.getKey())));
    }

    public void addTopic(String topic, String newName, Map<String, String> configs) {
        String strategy = configs.getOrDefault("schema.subjects", "topic");
        boolean isByRecord = strategy.equals("record");
        Predicate<String> fits = strategy.equals("topic")
                ? Set.of(topic + "-key", topic + "-value")::contains
                : subject -> !subject.endsWith("-key") && !subject.endsWith("-value");
        saved.subjects(isByRecord ? "" : topic + "-").filter(mayAdd.and(fits)).forEach(subject -> {
            String name = isByRecord ? subject : newName + subject.substring(topic.length());
            subjects.add(new SchemaCopy.Subject(subject, name, false));
        });
    }

    /** Adds a subject for each schema that records name. With {@code all}, it adds everything. */
    public SchemaCopy.Plan plan(FeatureTable own, SchemaUses uses, boolean all) {
        List<SchemaCopy.Subject> selected = new ArrayList<>();
        Predicate<String> isSelected =
                name -> selected.stream().anyMatch(one -> one.there().equals(name));
        if (all) {
            saved.subjects("").map(SchemaCopy.Subject::new).forEach(selected::add);
            selected.add(new SchemaCopy.Subject(RegistryState.GLOBAL));
        }
        selected.addAll(subjects);
        uses.originsById().forEach((id, origins) -> {
            Stream<String> names = origins.stream().filter(mayAdd);
            if (origins.isEmpty() && !saved.isReachable(List.of(id), isSelected)) {
                var users = saved.usages(id).map(RegistryState.Usage::subject);
                names = users.filter(mayAdd).sorted().limit(1);
            }
            names.map(SchemaCopy.Subject::new).forEach(selected::add);
        });
        var source = new SchemaCopy.Source(saved, "", Set.of(), List.of());
        var scope = all ? SchemaCopy.Scope.withIds(selected, saved) : new SchemaCopy.Scope(selected, 0, uses.retired());
        return SchemaCopy.plan(new RegistryState(own), source, SchemaCopy.Policy.RESTORE, scope, Long.MAX_VALUE);
    }
}
