package io.jofka.api.fault;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A problem as sent in a response (RFC 9457). Immutable. Responses may have further members: ignore them.
 *
 * @param type {@code /problems/} and the slug of the fault
 * @param detail a sentence about this occurrence
 * @param instance path of the request
 * @param code name of the {@link Fault}; a newer node may send codes that a client does not know
 * @param kafkaErrorCode Kafka's error code, -1 if there is none
 * @param retriable whether the same request may succeed later
 * @param node id of the node that responded
 * @param errors the invalid parts of the request, in order
 * @param suggestions the parameters or members of the body that may solve the problem, as {@code name} or {@code name=value}
 * @param logStartOffset with {@code OFFSET_OUT_OF_RANGE}: the first offset that can be read
 * @param supported with status 406 and 415: the supported media types
 * @param leader with {@code NOT_LEADER}: the current leader
 */
public record Problem(
        String type,
        String title,
        int status,
        String detail,
        String instance,
        String code,
        int kafkaErrorCode,
        boolean retriable,
        String requestId,
        int node,
        List<Pointer> errors,
        List<String> suggestions,
        OptionalLong logStartOffset,
        List<String> supported,
        Optional<Leader> leader) {
    public Problem {
        errors = List.copyOf(errors);
        suggestions = List.copyOf(suggestions);
        supported = List.copyOf(supported);
    }

    /**
     * An invalid part of the request: a JSON pointer (RFC 6901) into the body, or {@code ?name} for a query parameter.
     */
    public record Pointer(String pointer, String code, String detail) {}

    /** The leader of the partition, and its leader epoch. */
    public record Leader(int node, int leaderEpoch) {}

    /** Creates the problem of a fault, without the members that only some faults have. */
    public static Problem of(Fault fault, String detail, String instance, String requestId, int node) {
        return new Problem(
                "/problems/" + fault.slug(),
                fault.title(),
                fault.status(),
                detail,
                instance,
                fault.name(),
                fault.kafkaCode(),
                fault.retriable(),
                requestId,
                node,
                List.of(),
                List.of(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
    }

    /** Returns the fault; empty if this version does not know it. */
    public Optional<Fault> fault() {
        return Fault.named(code);
    }
}
