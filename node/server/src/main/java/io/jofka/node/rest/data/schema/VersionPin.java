package io.jofka.node.rest.data.schema;

import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.ProblemException;

/**
 * The version of a subject that a topic or a request asks for.
 *
 * @param number positive, unless this is one of the constants
 */
public record VersionPin(int number) {
    public static final VersionPin AUTO = new VersionPin(0);
    public static final VersionPin LATEST = new VersionPin(-1);

    /** @param valid text that {@link TopicConfigKeys#SCHEMA_VERSIONS} accepts */
    public static VersionPin of(String valid) {
        return switch (valid.strip()) {
            case "auto" -> AUTO;
            case "latest" -> LATEST;
            case String digits -> new VersionPin(Integer.parseInt(digits));
        };
    }

    /** Throws a problem if the parameter is invalid. */
    public static VersionPin ofParameter(String name, String text) {
        TopicConfigKeys.SCHEMA_VERSIONS.problem(text).ifPresent(rule -> {
            throw ProblemException.parameter(name, "'" + name + "' " + rule + ".");
        });
        return of(text);
    }

    public boolean isAuto() {
        return number == AUTO.number;
    }
}
