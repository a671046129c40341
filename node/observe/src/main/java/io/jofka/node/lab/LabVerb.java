package io.jofka.node.lab;

import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Operations of the failure lab on a node, with the body members that each accepts. */
enum LabVerb {
    ISOLATE,
    SLOW_DISK,
    HEAL,
    KILL,
    PAUSE,
    RESUME,
    RESTART,
    FLIP_BIT;

    Set<String> members() {
        return switch (this) {
            case ISOLATE, PAUSE -> Set.of("ttlSeconds");
            case SLOW_DISK -> Set.of("ttlSeconds", "delayMs");
            case HEAL, KILL, RESUME, RESTART, FLIP_BIT -> Set.of();
        };
    }

    /** The name used in the address. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it needs a supervisor because a process cannot do it to itself. */
    boolean isSupervised() {
        return this == RESUME || this == RESTART;
    }

    static LabVerb of(String text) {
        return Stream.of(values())
                .filter(verb -> verb.text().equals(text))
                .findFirst()
                .orElseThrow(() -> ProblemException.parameter(
                        "verb",
                        "'verb' must be one of "
                                + Stream.of(values()).map(LabVerb::text).collect(Collectors.joining(", "))
                                + ", not '" + Parameters.abbreviate(text) + "'."));
    }
}
