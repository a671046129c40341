package io.jofka.node.links.state;

import io.jofka.api.model.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Collects what the plans of one round, dry run or promotion change and find. Not thread-safe.
 *
 * @param changes such as "Add the ACL allow read for User:app on topic orders."
 */
public record Report(List<String> changes, List<Finding> findings) {
    public Report() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    public Report add(Report other) {
        changes.addAll(other.changes);
        findings.addAll(other.findings);
        return this;
    }

    /** Adds an error, in whose message %s stands for the items, unless there are none. */
    public void error(String code, String message, String remedy, Collection<?> items) {
        addIfAny(Finding.error(code, "", message, remedy), items);
    }

    /** The same for a note. */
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
