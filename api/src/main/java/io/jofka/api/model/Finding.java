package io.jofka.api.model;

/**
 * Something that a comparison of two clusters has found.
 *
 * @param severity error if it keeps something from being copied or promoted, otherwise note
 * @param code the kind of finding, such as group-has-members
 * @param subject the names of what it is about; empty if it is about the whole link
 * @param remedy what to do; empty if there is nothing to do
 */
public record Finding(String severity, String code, String subject, String message, String remedy) {
    public static Finding error(String code, String subject, String message, String remedy) {
        return new Finding("error", code, subject, message, remedy);
    }

    public static Finding note(String code, String subject, String message, String remedy) {
        return new Finding("note", code, subject, message, remedy);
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
