package io.jofka.node.lab;

import io.jofka.api.model.FaultSpec;
import io.jofka.node.rest.body.BodyFields;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The body of a failure lab request, with its defaults and limits. {@code what} names the operation in error messages
 * about members that do not apply.
 */
record LabSpec(String what, Optional<FaultSpec> given) {
    /** Rejects members that would have no effect. */
    void requireOnly(Set<String> members) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        given.ifPresent(spec -> {
            all.put("ttlSeconds", spec.ttlSeconds());
            all.put("delayMs", spec.delayMs());
            all.put("lossPercent", spec.lossPercent());
            all.put("bothWays", spec.bothWays());
        });
        all.forEach((name, value) -> {
            if (value != null && !members.contains(name)) {
                throw BodyFields.invalid("/" + name, "'" + name + "' does not apply to " + what + ".");
            }
        });
    }

    int ttlSeconds() {
        return BodyFields.integer(
                "ttlSeconds",
                given.map(FaultSpec::ttlSeconds).orElse(null),
                1,
                LabConfig.MAX_TTL_SECONDS,
                LabConfig.DEFAULT_TTL_SECONDS);
    }

    boolean hasDelay() {
        return given.map(FaultSpec::delayMs).isPresent();
    }

    int delayMs(int min, int max, int absent) {
        return BodyFields.integer("delayMs", given.map(FaultSpec::delayMs).orElse(null), min, max, absent);
    }

    int lossPercent(int absent) {
        return BodyFields.integer(
                "lossPercent", given.map(FaultSpec::lossPercent).orElse(null), 0, 100, absent);
    }

    boolean bothWays() {
        return given.map(FaultSpec::bothWays).orElse(false);
    }
}
