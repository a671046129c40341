package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupGroup;
import io.jofka.api.model.BackupPartition;
import io.jofka.api.model.BackupTopic;
import io.jofka.api.model.RecordAddress;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoredPartition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints what a backup has, or a restore brings back. */
record BackupOutput(Main main) {
    private record Reader(String kind, String name, RecordAddress at) {}

    private static long records(BackupTopic topic) {
        return topic.partitions().stream().mapToLong(BackupPartition::records).sum();
    }

    private static String topicsWithRecords(BackupContent content) {
        return NumberFormat.of(content.topics().size(), "topic") + " with "
                + NumberFormat.of(
                        content.topics().stream()
                                .mapToLong(BackupOutput::records)
                                .sum(),
                        "record");
    }

    private static <T> List<T> orEmpty(@Nullable List<T> items) {
        return items == null ? List.of() : items;
    }

    /** One sentence about a folder, and its notes. */
    void summary(String verb, BackupContent content) {
        Output out = main.out();
        if (out.json()) {
            out.json(content);
        } else {
            out.printMessage(verb + " " + topicsWithRecords(content) + ", and the offsets of "
                    + NumberFormat.of(content.groups().size(), "group") + ".");
        }
        sentences(content.damage(), content.notes()).forEach(out.json() ? main::warn : out::printMessage);
    }

    private static Stream<String> sentences(@Nullable List<String> damage, @Nullable List<String> notes) {
        return Stream.concat(orEmpty(damage).stream().map(message -> "Damage: " + message), orEmpty(notes).stream());
    }

    void content(BackupContent content) {
        Output out = main.out();
        if (out.json()) {
            out.json(content);
            return;
        }
        out.printMessage(
                "The backup of " + content.createdAt() + " has " + topicsWithRecords(content) + others(content) + ".");
        out.list(
                content.topics(),
                text("TOPIC", BackupTopic::name),
                number("PARTITIONS", topic -> topic.partitions().size()),
                number("RECORDS", BackupOutput::records),
                text(
                        "CONFIGS",
                        topic -> new TreeMap<>(topic.configs())
                                .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "))));
        readers(content);
        sentences(content.damage(), content.notes()).forEach(out::printMessage);
    }

    private static String others(BackupContent content) {
        return Stream.of(
                        Map.entry("group", content.groups().size()),
                        Map.entry("queue", orEmpty(content.queues()).size()),
                        Map.entry("schema version", Objects.requireNonNullElse(content.schemaVersions(), 0)),
                        Map.entry("user", Objects.requireNonNullElse(content.users(), 0)),
                        Map.entry("ACL", Objects.requireNonNullElse(content.acls(), 0)),
                        Map.entry("quota", Objects.requireNonNullElse(content.quotas(), 0)))
                .filter(count -> count.getValue() > 0)
                .map(count -> ", " + NumberFormat.of(count.getValue(), count.getKey()))
                .collect(Collectors.joining());
    }

    private void readers(BackupContent content) {
        List<Reader> readers = Stream.concat(
                        readers("group", content.groups()), readers("queue", orEmpty(content.queues())))
                .toList();
        if (!readers.isEmpty()) {
            main.out()
                    .list(
                            readers,
                            text("KIND", Reader::kind),
                            text("NAME", Reader::name),
                            text("TOPIC", reader -> reader.at().topic()),
                            number("PARTITION", reader -> reader.at().partition()),
                            number("OFFSET", reader -> reader.at().offset()));
        }
    }

    private static Stream<Reader> readers(String kind, List<BackupGroup> all) {
        return all.stream().flatMap(one -> one.offsets().stream().map(at -> new Reader(kind, one.name(), at)));
    }

    void report(String verb, RestoreReport report) {
        Output out = main.out();
        if (out.json()) {
            out.json(report);
            return;
        }
        List<RestoredPartition> all = report.partitions();
        BackupContent content = report.content();
        String restored = (content.topics().isEmpty() ? "" : ", " + topicsWithRecords(content)) + others(content);
        out.printMessage(verb + " the backup of " + report.metadataSavedAt() + " from generation " + report.generation()
                + restored.replaceFirst(",", ":") + ".");
        if (!all.isEmpty()) {
            out.list(
                    all,
                    text("TOPIC", RestoredPartition::topic),
                    number("PARTITION", RestoredPartition::partition),
                    number("START", RestoredPartition::startOffset),
                    number("END", RestoredPartition::endOffset));
        }
        readers(content);
        if (!all.isEmpty()) {
            out.printMessage("Records and changes after that time are not restored.");
        }
        main.suggestions().lines(report.findings(), "Damage: ", "").forEach(out::printMessage);
        report.findings().stream()
                .filter(one -> one.code().equals("webhook-not-restored"))
                .forEach(one -> out.printMessage("jofka queue push " + quoted(one.subject()) + " URL "
                        + one.suggestions().stream()
                                .map(BackupOutput::pushOption)
                                .collect(Collectors.joining(" "))));
    }

    private static String pushOption(String suggestion) {
        String[] parts = suggestion.split("=", 2);
        return switch (parts[0]) {
            case "secret", "headers" -> "--" + parts[0] + "-file FILE";
            case "timeoutMs" -> "--request-timeout " + Math.ceilDiv(Integer.parseInt(parts[1]), 1_000);
            case "headerPrefix" -> "--header-prefix " + quoted(parts[1]);
            default -> "--" + parts[0] + " " + quoted(parts[1]);
        };
    }

    private static String quoted(String word) {
        return word.matches("[\\w.-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
