package io.jofka.node.controller;

/**
 * A change of the metadata that a client asked for.
 *
 * @param resource type and name, for example {@code topic orders}
 * @param details new values, without secrets; may be empty
 * @param result {@code OK}, or the code of the problem
 */
public record ClientChange(ChangeAuthor author, String operation, String resource, String details, String result) {
    public static final String OK = "OK";
}
