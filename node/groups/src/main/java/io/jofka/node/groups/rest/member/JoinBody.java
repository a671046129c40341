package io.jofka.node.groups.rest.member;

import io.jofka.node.rest.body.BodyFields;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The body of a join request.
 *
 * @param topicsMatch regular expression for topic names
 */
record JoinBody(
        @Nullable List<String> topics,
        @Nullable String topicsMatch,
        @Nullable String instanceId,
        @Nullable Integer sessionTimeoutMs,
        @Nullable String autoOffsetReset,
        @Nullable String assignor) {
    private static final int MAX_NAME = 249;
    private static final int MAX_TOPICS = 1_000;
    private static final int MAX_PATTERN = 1_024;

    /** Returns what the member wants, or throws a problem. */
    Subscription subscription() {
        List<String> names = BodyFields.list("topics", topics, MAX_TOPICS);
        for (int i = 0; i < names.size(); i++) {
            BodyFields.text("/topics/" + i, names.get(i), MAX_NAME);
        }
        Optional<String> pattern = text("topicsMatch", topicsMatch, MAX_PATTERN);
        if (names.isEmpty() && pattern.isEmpty()) {
            throw BodyFields.invalid("/topics", "Specify topics, topicsMatch, or both.");
        }
        String reset = BodyFields.choice("autoOffsetReset", autoOffsetReset, OffsetResetPolicy.NAMES);
        return new Subscription(
                names,
                pattern.orElse(""),
                text("instanceId", instanceId, MAX_NAME),
                sessionTimeoutMs == null
                        ? OptionalInt.empty()
                        : OptionalInt.of(
                                BodyFields.integer("sessionTimeoutMs", sessionTimeoutMs, 1, Integer.MAX_VALUE, 1)),
                OffsetResetPolicy.named(reset),
                text("assignor", assignor, MAX_NAME));
    }

    private static Optional<String> text(String name, @Nullable String given, int maxLength) {
        return Optional.ofNullable(given).map(text -> BodyFields.text("/" + name, text, maxLength));
    }
}
