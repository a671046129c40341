package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of a link.
 *
 * @param paused false also checks the stopped copies again
 * @param topics selects further topics; copies that exist go on
 * @param bytesPerSecond 0 removes the limit
 */
public record LinkPatch(
        @Nullable Boolean paused,
        @Nullable List<String> topics,
        @Nullable List<String> groups,
        @Nullable Boolean registry,
        @Nullable Long bytesPerSecond,
        @Nullable String purpose,
        @Nullable List<String> exclude,
        @Nullable Boolean acls) {}
