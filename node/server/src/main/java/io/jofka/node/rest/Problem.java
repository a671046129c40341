package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import java.util.List;
import java.util.Map;

/**
 * An error reported to the client (RFC 9457), not yet bound to a request. Immutable.
 *
 * @param detail one plain sentence about this occurrence; never a stack trace, class name or library message
 * @param errors locations of the faults inside the request, in order; empty if there is only one fault
 * @param suggestions see {@link #suggest}
 * @param extra additional members of the response by name: strings, booleans, numbers, or lists of these; standard
 *     member names are not allowed
 * @param retryAfterSeconds value of {@code Retry-After}; 0 for none
 */
public record Problem(
        Fault fault,
        String detail,
        List<Pointer> errors,
        List<String> suggestions,
        Map<String, Object> extra,
        int retryAfterSeconds) {
    public Problem {
        errors = List.copyOf(errors);
        suggestions = List.copyOf(suggestions);
        extra = Map.copyOf(extra);
    }

    /** The location of a fault: a JSON pointer (RFC 6901) into the body, or {@code ?name} for a query parameter. */
    public record Pointer(String pointer, String code, String detail) {}

    /**
     * For the retriable statuses 429 and 503, the client is asked to wait one second unless {@link #retryAfter} sets
     * another value.
     */
    public static Problem of(Fault fault, String detail) {
        boolean waits = fault.status() == 429 || fault.status() == 503;
        return new Problem(fault, detail, List.of(), List.of(), Map.of(), waits ? 1 : 0);
    }

    public static Problem of(Fault fault) {
        return of(fault, fault.title() + ".");
    }

    public Problem errors(List<Pointer> pointers) {
        return new Problem(fault, detail, pointers, suggestions, extra, retryAfterSeconds);
    }

    public Problem at(String pointer) {
        return errors(List.of(new Pointer(pointer, fault.name(), detail)));
    }

    /**
     * Names the parameters or members of the body that may solve the problem, each as {@code name} or {@code name=value}.
     * The detail says in plain words what they do, and each client shows its own option or control for them.
     */
    public Problem suggest(String... parameters) {
        return new Problem(fault, detail, errors, List.of(parameters), extra, retryAfterSeconds);
    }

    /** The same problem in other words. */
    public Problem detail(String sentence) {
        return new Problem(fault, sentence, errors, suggestions, extra, retryAfterSeconds);
    }

    public Problem extra(Map<String, Object> members) {
        return new Problem(fault, detail, errors, suggestions, members, retryAfterSeconds);
    }

    public Problem retryAfter(int seconds) {
        return new Problem(fault, detail, errors, suggestions, extra, seconds);
    }
}
