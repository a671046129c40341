package io.jofka.node.groups.rest.member;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a joining member wants to read, and how.
 *
 * @param pattern regular expression for topic names; empty for none
 * @param instance makes the member static
 */
record Subscription(
        List<String> topics,
        String pattern,
        Optional<String> instance,
        OptionalInt sessionTimeoutMs,
        OffsetResetPolicy reset,
        Optional<String> assignor) {}
