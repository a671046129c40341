package io.jofka.node.links.state;

import io.jofka.api.model.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Collects what the plans of one round, dry run or promotion change and find. Not thread-safe.
 *
 * @param changes such as "Add the ACL allow read for User:app on topic orders."
 */
public record Report(List<String> changes, List<Finding> findings) {
    private static final int MAX_CHANGES = 100;

    public Report() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    /** For a call to the source, or a change here, that has failed. */
    public static Report failure(RuntimeException cause) {
        return new Report().error("copy-failed", String.valueOf(cause.getMessage()), "");
    }

    public Report add(Report other) {
        changes.addAll(other.changes);
        findings.addAll(other.findings);
        return this;
    }

    public Report error(String code, String message, String remedy) {
        findings.add(Finding.error(code, "", message, remedy));
        return this;
    }

    /** Adds an error, in whose message %s stands for the items, unless there are none. */
    public void error(String code, String message, String remedy, Collection<?> items) {
        addIfAny(Finding.error(code, "", message, remedy), items);
    }

    public Report note(String code, String message, String remedy) {
        findings.add(Finding.note(code, "", message, remedy));
        return this;
    }

    /** Adds a note, in whose message %s stands for the items, unless there are none. */
    public void note(String code, String message, String remedy, Collection<?> items) {
        addIfAny(Finding.note(code, "", message, remedy), items);
    }

    private void addIfAny(Finding form, Collection<?> items) {
        if (!items.isEmpty()) {
            String subject = items.size() == 1 ? String.valueOf(items.iterator().next()) : "";
            String message = form.message().replace("%s", Sentences.list(items));
            findings.add(new Finding(form.severity(), form.code(), subject, message, form.remedy()));
        }
    }

    /** Adds a change, in which %s stands for the items, unless there are none. */
    public void change(String sentence, Collection<?> items) {
        if (!items.isEmpty()) {
            changes.add(sentence.replace("%s", Sentences.list(items)));
        }
    }

    /** Only the findings: the first errors, and the first notes. */
    public Report shortened() {
        Report first = new Report();
        findings.stream().filter(Finding::blocks).limit(Sentences.MAX_ITEMS).forEach(first.findings::add);
        findings.stream()
                .filter(one -> !one.blocks())
                .limit(Sentences.MAX_ITEMS)
                .forEach(first.findings::add);
        return first;
    }

    /** The changes for a response. */
    public List<String> firstChanges() {
        return changes.size() <= MAX_CHANGES
                ? changes
                : Stream.concat(
                                changes.stream().limit(MAX_CHANGES),
                                Stream.of("There are " + (changes.size() - MAX_CHANGES) + " more changes."))
                        .toList();
    }

    public boolean hasErrors() {
        return findings.stream().anyMatch(Finding::blocks);
    }

    public List<String> errors() {
        return findings.stream().filter(Finding::blocks).map(Finding::text).toList();
    }

    public List<String> notes() {
        return findings.stream().filter(one -> !one.blocks()).map(Finding::text).toList();
    }
}
