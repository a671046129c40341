package io.jofka.api.model;

import java.util.Collection;
import java.util.List;

/**
 * Something that a link, a backup or a restore has found.
 *
 * @param severity error if it keeps something from being copied, promoted, saved or restored, otherwise note
 * @param code the kind of finding, such as group-has-members
 * @param subject the names of what it is about; empty if it is about the whole link or backup
 * @param remedy what to do; empty if there is nothing to do
 * @param suggestions the members of a request that the remedy needs, as {@code name} or {@code name=value}
 */
public record Finding(
        String severity, String code, String subject, String message, String remedy, List<String> suggestions) {
    public static Finding error(String code, String subject, String message, String remedy) {
        return new Finding("error", code, subject, message, remedy, List.of());
    }

    public static Finding note(String code, String subject, String message) {
        return note(code, subject, message, "");
    }

    public static Finding note(String code, String subject, String message, String remedy, String... suggestions) {
        return new Finding("note", code, subject, message, remedy, List.of(suggestions));
    }

    /** The texts of the errors, or those of the notes, without repetitions. */
    public static List<String> texts(Collection<Finding> findings, boolean ofErrors) {
        return findings.stream()
                .filter(one -> one.blocks() == ofErrors)
                .map(Finding::text)
                .distinct()
                .toList();
    }

    /** Whether it is an error. */
    public boolean blocks() {
        return severity.equals("error");
    }

    /** The message and the remedy. */
    public String text() {
        return remedy.isEmpty() ? message : message + " " + remedy;
    }
}
