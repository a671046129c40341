package io.jofka.cli.backup;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.model.RegisteredSchema;
import io.jofka.api.model.SchemaReference;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.cli.backup.SavedRegistry.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects the subjects that some topics need: their own, those with the schemas of their records, and all that these reference. */
final class SchemaSelection {
    private final SavedRegistry all;
    private final Map<String, List<RegisteredSchema>> bySubject;
    /** The subjects that have a schema, by its id and by its GUID. */
    private final Map<String, Set<String>> holders = new HashMap<>();
    /** The saved name of each selected subject, by its new name. */
    private final Map<String, String> selected = new TreeMap<>();

    /** The permanently deleted schemas, by the hash codes of their ids and GUIDs as text. */
    private final Map<Integer, String> deleted = new HashMap<>();

    private final Set<String> selectedDeleted = new TreeSet<>();

    private SchemaSelection(SavedRegistry all) {
        this.all = all;
        for (String one : all.deletedIds()) {
            String[] parts = one.split(":", 3);
            deleted.put(parts[0].hashCode(), one);
            deleted.put(HexFormat.fromHexDigits(parts[1]), one);
        }
        this.bySubject =
                new TreeMap<>(all.versions().stream().collect(Collectors.groupingBy(RegisteredSchema::subject)));
        all.settings().forEach(one -> bySubject.putIfAbsent(one.subject(), List.of()));
        bySubject.remove(SavedRegistry.GLOBAL);
        all.versions()
                .forEach(schema -> SchemaIds.of(schema)
                        .forEach(id -> holders.computeIfAbsent(id, unused -> new TreeSet<>())
                                .add(schema.subject())));
    }

    /** Subjects that are named after a topic get its prefix. Others keep their names, since references are part of a schema. */
    static SavedRegistry of(SavedRegistry all, List<SavedTopic> topics, String prefix, BackupDirectory files)
            throws IOException {
        SchemaSelection selection = new SchemaSelection(all);
        for (SavedTopic topic : topics) {
            selection.addTopic(topic, prefix, files);
        }
        return selection.result();
    }

    private void addTopic(SavedTopic topic, String prefix, BackupDirectory files) throws IOException {
        String strategy = topic.configs().getOrDefault("schema.subjects", "topic");
        Set<String> own = bySubject.keySet().stream()
                .filter(subject -> isOwn(subject, topic.name(), strategy))
                .collect(Collectors.toSet());
        for (String subject : own) {
            add(strategy.equals("record") ? subject : prefix + subject, subject);
        }
        for (Use use : holders.isEmpty() && deleted.isEmpty() ? Set.<Use>of() : uses(topic, files)) {
            Set<String> subjects = holders.getOrDefault(use.id(), Set.of());
            if (Collections.disjoint(subjects, own)) {
                String first = subjects.contains(use.origin())
                        ? use.origin()
                        : subjects.iterator().next();
                add(first, first);
            }
        }
    }

    static boolean isOwn(String subject, String topic, String strategy) {
        boolean isOfSomeTopic = subject.endsWith("-key") || subject.endsWith("-value");
        return switch (strategy) {
            case "record" -> !isOfSomeTopic;
            case "topic-record" -> !isOfSomeTopic && subject.startsWith(topic + "-");
            default -> subject.equals(topic + "-key") || subject.equals(topic + "-value");
        };
    }

    /** @param origin the subject with which a dead letter is decoded; empty for other records */
    private record Use(String id, String origin) {}

    private static String origin(LogRecord record, String part) {
        String subject = "";
        for (RecordHeader header : record.headers()) {
            if (header.value() != null && header.name().equals("__dlq.errors.topic")) {
                subject = StandardCharsets.UTF_8.decode(header.value().duplicate()) + "-" + part;
            }
        }
        return subject;
    }

    private Set<Use> uses(SavedTopic topic, BackupDirectory files) throws IOException {
        Set<Use> uses = new HashSet<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            try (SavedLog log = files.readLog(topic.name(), partition)) {
                for (LogRecord record = log.nextRecord(0); record != null; record = log.nextRecord(0)) {
                    for (String part : SchemaIds.PARTS) {
                        String id = SchemaIds.of(record, part);
                        if (id != null && holders.containsKey(id)) {
                            uses.add(new Use(id, origin(record, part)));
                        } else if (id != null && deleted.containsKey(id.hashCode())) {
                            selectedDeleted.add(deleted.get(id.hashCode()));
                        }
                    }
                }
            }
        }
        return uses;
    }

    private void add(String name, String subject) throws IOException {
        String earlier = selected.putIfAbsent(name, subject);
        if (earlier == null) {
            for (RegisteredSchema schema : bySubject.getOrDefault(subject, List.of())) {
                for (SchemaReference reference : schema.references()) {
                    add(reference.subject(), reference.subject());
                }
            }
        } else if (!earlier.equals(subject)) {
            throw new IOException("Two subjects would be named " + name + ". Choose another prefix.");
        }
    }

    private SavedRegistry result() {
        List<RegisteredSchema> versions = new ArrayList<>();
        List<Settings> settings = new ArrayList<>();
        selected.forEach((name, subject) -> {
            bySubject
                    .getOrDefault(subject, List.of())
                    .forEach(schema -> versions.add(SavedRegistry.copy(schema, name, schema.deleted())));
            all.settings().stream()
                    .filter(one -> one.subject().equals(subject))
                    .forEach(one -> settings.add(new Settings(name, one.values())));
        });
        return new SavedRegistry(
                versions, settings, versions.isEmpty() ? 0 : all.maxId(), List.copyOf(selectedDeleted));
    }
}
