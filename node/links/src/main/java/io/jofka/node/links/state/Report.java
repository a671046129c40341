package io.jofka.node.links.state;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import io.jofka.api.model.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what the plans of one round, dry run or promotion change and find. The texts of findings are in findings.txt. Not thread-safe.
 *
 * @param changes such as "Add the ACL allow read for User:app on topic orders."
 */
public record Report(List<String> changes, List<Finding> findings) {
    private static final int MAX_CHANGES = 100;
    private static final Map<String, List<String>> TEXTS = texts();

    public Report() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    private static Map<String, List<String>> texts() {
        try {
            return Resources.readLines(Resources.getResource(Report.class, "findings.txt"), StandardCharsets.UTF_8)
                    .stream()
                    .map(Splitter.on('|').trimResults()::splitToList)
                    .collect(Collectors.toMap(List::getFirst, row -> row));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For a call to the source, or a change here, that has failed. */
    public static Report failure(RuntimeException cause) {
        return new Report().add("copy-failed", "", String.valueOf(cause.getMessage()));
    }

    public Report add(Report other) {
        changes.addAll(other.changes);
        return addAll(other.findings);
    }

    public Report add(String code, String subject, String detail) {
        List<String> text = Objects.requireNonNull(TEXTS.get(code), code);
        String message = text.get(2).replace("%s", "%1$s").replace("%t", "%2$s").formatted(subject, detail);
        String remedy = text.get(3).replace("%t", detail);
        findings.add(new Finding(text.get(1), code, subject, message, remedy, text.subList(4, text.size())));
        return this;
    }

    public Report add(String code) {
        return add(code, "", "");
    }

    public Report addIf(boolean applies, String code) {
        return applies ? add(code) : this;
    }

    /** Adds nothing if there are no subjects. */
    public Report add(String code, Collection<?> subjects) {
        return subjects.isEmpty() ? this : add(code, Sentences.list(subjects), "");
    }

    public Report add(String code, Stream<?> subjects) {
        return add(code, subjects.map(String::valueOf).distinct().sorted().toList());
    }

    public Report addAll(Collection<Finding> others) {
        findings.addAll(others);
        return this;
    }

    /** Adds a change, in which %s stands for the subjects, unless there are none. */
    public Report change(String sentence, Collection<String> subjects) {
        if (!subjects.isEmpty()) {
            changes.add(sentence.replace("%s", Sentences.list(subjects)));
        }
        return this;
    }

    /** Only the findings: the first errors, and the first notes. */
    public Report shortened() {
        var first = Stream.of(true, false).flatMap(blocks -> select(blocks).limit(Sentences.MAX_ITEMS));
        return new Report(List.of(), first.toList());
    }

    /** The changes for a response. */
    public List<String> firstChanges() {
        int more = changes.size() - MAX_CHANGES;
        Stream<String> rest = more > 0 ? Stream.of("There are " + more + " more changes.") : Stream.empty();
        return Stream.concat(changes.stream().limit(MAX_CHANGES), rest).toList();
    }

    public boolean hasErrors() {
        return findings.stream().anyMatch(Finding::blocks);
    }

    public List<String> errors() {
        return Finding.texts(findings, true);
    }

    public List<String> notes() {
        return Finding.texts(findings, false);
    }

    private Stream<Finding> select(boolean blocks) {
        return findings.stream().filter(one -> one.blocks() == blocks).distinct();
    }
}
