package io.jofka.node.proxy.consume;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.groups.rest.member.ResidentMembers;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.body.MemberName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body that creates a consumer instance. Clients send numbers and booleans with or without quotes.
 *
 * @param id an older name of {@code name}, which takes precedence
 * @param requestWaitMs an older name of {@code requestTimeoutMs}
 * @param fetchMinBytes has no effect: a read returns as soon as there is a record
 * @param responseMinBytes an older name of {@code fetchMinBytes}
 * @param metadataRefreshMs has no effect: the node's metadata is always current
 */
record ConsumerConfig(
        @Nullable String name,
        @Nullable String id,
        @Nullable String format,
        @MemberName("auto.offset.reset") @Nullable String autoOffsetReset,
        @MemberName("auto.commit.enable") @Nullable Object autoCommit,
        @MemberName("consumer.request.timeout.ms") @Nullable Object requestTimeoutMs,
        @Nullable Object requestWaitMs,
        @MemberName("fetch.min.bytes") @Nullable Object fetchMinBytes,
        @Nullable Object responseMinBytes,

        @MemberName("topic.metadata.refresh.interval.ms") @Nullable
        Object metadataRefreshMs) {
    static final ConsumerConfig DEFAULTS =
            new ConsumerConfig(null, null, null, null, null, null, null, null, null, null);

    /** Leaves room for the node id in the name of the group member. */
    private static final int MAX_NAME = 200;

    private static final int DEFAULT_TIMEOUT_MS = 1_000;

    /** @param timeoutMs how long a read waits at most */
    record Checked(
            Optional<String> name, EmbeddedFormat format, String reset, boolean commitsAutomatically, int timeoutMs) {}

    /** Throws a problem if a value is invalid. */
    Checked check() {
        String instance = id == null ? name : id;
        if (instance != null
                && (instance.isEmpty()
                        || instance.length() > MAX_NAME
                        || instance.equals(".")
                        || instance.equals("..")
                        || !UTF_8.newEncoder().canEncode(instance))) {
            throw ProxyError.INVALID_CONSUMER_CONFIG.of(
                    "'name' must have 1 to " + MAX_NAME + " characters, and must not be '.' or '..'.");
        }
        int _ = number("fetch.min.bytes", fetchMinBytes, -1, 0);
        int _ = number("responseMinBytes", responseMinBytes, -1, 0);
        int waitMs = number("requestWaitMs", requestWaitMs, 0, DEFAULT_TIMEOUT_MS);
        int _ = number("topic.metadata.refresh.interval.ms", metadataRefreshMs, -1, 0);
        List<String> formats =
                EmbeddedFormat.OF_V2.stream().map(EmbeddedFormat::v2Name).toList();
        return new Checked(
                Optional.ofNullable(instance),
                EmbeddedFormat.OF_V2.get(formats.indexOf(choice("format", format, formats, "binary"))),
                choice("auto.offset.reset", autoOffsetReset, ResidentMembers.RESET_POLICIES, "latest"),
                choice("auto.commit.enable", autoCommit, List.of("true", "false"), "true")
                        .equals("true"),
                Math.min(ReadOptions.MAX_WAIT_MS, number("consumer.request.timeout.ms", requestTimeoutMs, 0, waitMs)));
    }

    private static String choice(String member, @Nullable Object given, List<String> allowed, String absent) {
        String text = given == null ? absent : given.toString().toLowerCase(Locale.ROOT);
        if (!allowed.contains(text)) {
            throw ProxyError.INVALID_CONSUMER_CONFIG.of(
                    "'" + member + "' must be one of " + String.join(", ", allowed) + ".");
        }
        return text;
    }

    private static int number(String member, @Nullable Object given, int min, int absent) {
        long number = given == null
                ? absent
                : NumberParser.parseLong(given.toString()).orElse(Long.MIN_VALUE);
        if (number < min || number > Integer.MAX_VALUE) {
            throw ProxyError.INVALID_CONSUMER_CONFIG.of(
                    "'" + member + "' must be a whole number from " + min + " to " + Integer.MAX_VALUE + ".");
        }
        return (int) number;
    }
}
