package io.jofka.sdk.json;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads and creates problems (RFC 9457). */
public final class Problems {
    private Problems() {}

    /** Reads a problem. Missing members are empty. */
    public static Problem read(Map<String, @Nullable Object> members) {
        List<Problem.Pointer> pointers = new ArrayList<>();
        for (Object error : list(members, "errors")) {
            Map<String, @Nullable Object> pointer = Json.members(error);
            pointers.add(new Problem.Pointer(text(pointer, "pointer"), text(pointer, "code"), text(pointer, "detail")));
        }
        Map<String, @Nullable Object> leader = Json.members(members.get("leader"));
        return new Problem(
                text(members, "type"),
                text(members, "title"),
                (int) number(members, "status"),
                text(members, "detail"),
                text(members, "instance"),
                text(members, "code"),
                (int) number(members, "kafkaErrorCode"),
                Boolean.TRUE.equals(members.get("retriable")),
                text(members, "requestId"),
                (int) number(members, "node"),
                pointers,
                list(members, "suggestions").stream().map(String::valueOf).toList(),
                members.get("logStartOffset") instanceof Long start ? OptionalLong.of(start) : OptionalLong.empty(),
                list(members, "supported").stream().map(String::valueOf).toList(),
                leader.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new Problem.Leader((int) number(leader, "node"), (int) number(leader, "leaderEpoch"))));
    }

    /** Creates a problem that this client has detected itself. */
    public static Problem of(Fault fault, String detail) {
        return Problem.of(fault, detail, "", "", -1);
    }

    public static Problem asRetriable(Problem problem) {
        return new Problem(
                problem.type(),
                problem.title(),
                problem.status(),
                problem.detail(),
                problem.instance(),
                problem.code(),
                problem.kafkaErrorCode(),
                true,
                problem.requestId(),
                problem.node(),
                problem.errors(),
                problem.suggestions(),
                problem.logStartOffset(),
                problem.supported(),
                problem.leader());
    }

    private static List<?> list(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof List<?> items ? items : List.of();
    }

    private static String text(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof String text ? text : "";
    }

    private static long number(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof Long number ? number : -1;
    }
}
