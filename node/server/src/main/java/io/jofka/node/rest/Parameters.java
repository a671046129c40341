package io.jofka.node.rest;

import io.helidon.common.uri.UriQuery;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The validated query parameters of a request. An unknown name, a repeated name or a value out of range ends the
 * request with 400 {@code INVALID_PARAMETER}. Immutable.
 */
public final class Parameters {
    /** Maximum length of client text quoted in a message. */
    private static final int MAX_QUOTED_LENGTH = 80;

    /** Maximum length of a value unless the operation sets its own; cursors are the longest values. */
    static final int MAX_TEXT = 65_536;

    public static final Parameters NONE = new Parameters(Map.of(), Map.of());

    private final Map<String, String> values = new HashMap<>();

    private final Map<String, List<String>> repeated = new HashMap<>();

    /** @param accepted all that the operation accepts */
    private Parameters(Map<String, List<String>> query, Map<String, OpenApiContract.QuerySchema> accepted) {
        Set<String> names = accepted.keySet();
        List<Problem.Pointer> faults = new ArrayList<>();
        query.forEach((name, given) -> {
            OpenApiContract.QuerySchema schema = accepted.get(name);
            if (schema == null) {
                String takes = names.isEmpty() ? "it has none" : "valid parameters are " + String.join(", ", names);
                faults.add(
                        fault(name, "'" + abbreviate(name) + "' is not a parameter of this operation; " + takes + "."));
            } else if (schema.isRepeatable()) {
                repeated.put(name, given.isEmpty() ? List.of("") : given);
            } else if (given.size() > 1) {
                faults.add(fault(name, "'" + name + "' is specified " + given.size() + " times."));
            } else {
                values.put(name, given.isEmpty() ? "" : given.getFirst());
            }
        });
        if (!faults.isEmpty()) {
            throw new ProblemException(
                    Problem.of(Fault.INVALID_PARAMETER, faults.getFirst().detail())
                            .errors(faults));
        }
    }

    /** Throws a problem for a parameter that the OpenAPI document does not list for the operation of the request. */
    public static Parameters of(ServerRequest request) {
        return of(request, false);
    }

    /** Ignores unknown and empty parameters, and all but the first value of a repeated one. */
    public static Parameters lenient(ServerRequest request) {
        return of(request, true);
    }

    private static Parameters of(ServerRequest request, boolean isLenient) {
        UriQuery query = request.query();
        if (query.rawValue().isEmpty()) {
            return NONE;
        }
        Map<String, List<String>> all = new HashMap<>();
        try {
            for (String name : query.names()) {
                all.put(name, query.all(name));
            }
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Fault.INVALID_PARAMETER, "The query is not percent-encoded UTF-8.");
        }
        Map<String, OpenApiContract.QuerySchema> accepted = OperationMatch.of(request)
                .operation()
                .map(OpenApiContract.Operation::query)
                .orElse(Map.of());
        if (isLenient) {
            all.keySet().retainAll(accepted.keySet());
            all.values().removeIf(given -> given.isEmpty() || given.getFirst().isEmpty());
            all.replaceAll((_, given) -> List.of(given.getFirst()));
        }
        return new Parameters(all, accepted);
    }

    private static Problem.Pointer fault(String name, String detail) {
        return new Problem.Pointer("?" + abbreviate(name), Fault.INVALID_PARAMETER.name(), detail);
    }

    public Optional<String> text(String name, int maxLength) {
        String value = values.get(name);
        if (value == null) {
            return Optional.empty();
        }
        if (value.length() > maxLength) {
            throw ProblemException.parameter(name, "'" + name + "' is longer than " + maxLength + " characters.");
        }
        return Optional.of(value);
    }

    public Optional<String> text(String name) {
        return text(name, MAX_TEXT);
    }

    /** The values of a parameter that may be repeated. */
    public List<String> all(String name) {
        return repeated.getOrDefault(name, List.of());
    }

    public boolean has(String name) {
        return values.containsKey(name) || repeated.containsKey(name);
    }

    /** The value, which must be one of {@code allowed}, or {@code absent} if the parameter is missing. */
    public String choice(String name, String absent, String... allowed) {
        String value = values.getOrDefault(name, absent);
        if (!Arrays.asList(allowed).contains(value)) {
            throw ProblemException.parameter(
                    name,
                    "'" + name + "' must be one of " + String.join(", ", allowed) + ", not '" + abbreviate(value)
                            + "'.");
        }
        return value;
    }

    public Optional<Boolean> flag(String name) {
        String value = values.get(name);
        if (value == null) {
            return Optional.empty();
        }
        return switch (value) {
            case "true" -> Optional.of(true);
            case "false" -> Optional.of(false);
            default ->
                throw ProblemException.parameter(
                        name, "'" + name + "' must be true or false, not '" + abbreviate(value) + "'.");
        };
    }

    public int integer(String name, int min, int max, int absent) {
        return (int) integer(name, (long) min, (long) max, (long) absent);
    }

    public long integer(String name, long min, long max, long absent) {
        String value = values.get(name);
        return value == null ? absent : integer(name, value, min, max);
    }

    /** Parses a whole number in plain notation; also used for path segments. */
    public static long integer(String name, String value, long min, long max) {
        OptionalLong number = NumberParser.parseLong(value);
        if (number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max) {
            return number.getAsLong();
        }
        throw ProblemException.parameter(
                name,
                "'" + name + "' must be a whole number from " + min + " to " + max + ", not '" + abbreviate(value)
                        + "'.");
    }

    /** Shortens client text so that a message can quote it. */
    public static String abbreviate(String text) {
        return text.length() <= MAX_QUOTED_LENGTH ? text : text.substring(0, MAX_QUOTED_LENGTH) + "...";
    }
}
