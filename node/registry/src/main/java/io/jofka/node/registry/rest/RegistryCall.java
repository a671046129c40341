package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.rest.Parameters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request to the registry. Unknown parameters and members are ignored, because clients send those of newer registries.
 *
 * @param pathParameters the decoded parameters of the path
 * @param body an object; empty for methods without a body
 */
record RegistryCall(ServerRequest request, Map<String, String> pathParameters, JsonNode body) {
    static final int MAX_NAME = 1_000;

    String pathParameter(String parameter) {
        return Objects.requireNonNull(pathParameters.get(parameter));
    }

    /** {@link RegistryState#GLOBAL} if the path has none. */
    String subject() {
        return pathParameters.containsKey("subject") ? validSubject(pathParameter("subject")) : RegistryState.GLOBAL;
    }

    static String validSubject(String subject) {
        if (!isName(subject) || subject.startsWith(":.") || subject.equals(".") || subject.equals("..")) {
            throw new RegistryError(
                    42208,
                    "The specified subject '" + Parameters.abbreviate(subject) + "' is not valid. It must have 1 to "
                            + MAX_NAME
                            + " characters and no control characters. It must not be '.' or '..', or begin with ':.': contexts are not supported.");
        }
        return subject;
    }

    static boolean isName(String text) {
        return !text.isEmpty()
                && text.codePointCount(0, text.length()) <= MAX_NAME
                && text.chars().noneMatch(Character::isISOControl);
    }

    int version() {
        String text = pathParameter("version").strip();
        if (text.equalsIgnoreCase("latest")) {
            return RegistryState.LATEST;
        }
        return number(text)
                .filter(number -> number > 0 || number == RegistryState.LATEST)
                .orElseThrow(
                        () -> new RegistryError(
                                42202,
                                "The specified version '" + Parameters.abbreviate(text)
                                        + "' is not a valid version id. Allowed values are between [1, 2^31-1] and the string \"latest\""));
    }

    int id() {
        return number(pathParameter("id"))
                .orElseThrow(() -> new RegistryError(404, "A schema id must be a 32-bit integer."));
    }

    List<String> all(String parameter) {
        return request.query().all(parameter, List::of);
    }

    String text(String parameter) {
        return all(parameter).stream().findFirst().orElse("");
    }

    /** Removes the qualifier for all contexts or the default context, which some tools prepend. */
    String subjectPrefix() {
        return text("subjectPrefix").replaceFirst("^:[*.]:", "");
    }

    boolean flag(String parameter) {
        return switch (text(parameter).toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false", "" -> false;
            default -> throw new RegistryError(400, "'" + parameter + "' must be true or false.");
        };
    }

    /** Whether the request acts as in the mode IMPORT. Requires the right to do so. */
    boolean isImport() {
        if (flag("import")) {
            SchemaRights.requireImport();
        }
        return flag("import");
    }

    /** Applies {@code offset} and {@code limit}. */
    <T> List<T> page(Stream<T> items) {
        int limit = intParameter("limit");
        return items.skip(Math.max(0, intParameter("offset")))
                .limit(limit > 0 ? limit : Long.MAX_VALUE)
                .toList();
    }

    private int intParameter(String parameter) {
        String text = text(parameter);
        return text.isEmpty()
                ? 0
                : number(text)
                        .orElseThrow(() -> new RegistryError(400, "'" + parameter + "' must be a 32-bit integer."));
    }

    static Optional<Integer> number(String text) {
        try {
            return Optional.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
