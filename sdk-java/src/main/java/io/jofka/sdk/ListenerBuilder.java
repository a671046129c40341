package io.jofka.sdk;

import io.jofka.api.TopicNames;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link Listener}. Not thread-safe. */
public final class ListenerBuilder<K, V> {
    private static final int MAX_CONCURRENCY = 256;
    private static final int ATTEMPTS_BEFORE_DEAD_LETTER = 5;

    private final ClientContext context;
    private final ConsumerConfig config;
    private final Serde<K> keys;
    private final Serde<V> values;
    private List<String> topics = List.of();
    private String pattern = "";
    private int concurrency = 1;
    private int maxAttempts;
    private Predicate<Throwable> isRetried = failure -> true;
    private Duration firstBackoff = Duration.ofSeconds(1);
    private Duration longestBackoff = Duration.ofMinutes(1);
    private Optional<String> deadLetterTopic = Optional.empty();
    private Listener.@Nullable Unreadable unreadable;
    private Duration maxHandlerTime = Duration.ofHours(1);
    private Duration stopTimeout = Duration.ofSeconds(20);

    ListenerBuilder(ClientContext context, ConsumerConfig config, Serde<K> keys, Serde<V> values) {
        this.context = context;
        this.config = config;
        this.keys = keys;
        this.values = values;
    }

    public ListenerBuilder<K, V> topics(String... names) {
        topics = List.of(names);
        pattern = "";
        return this;
    }

    /** Reads all topics whose full name matches an RE2 pattern, including topics created later, except for the dead-letter topic. */
    public ListenerBuilder<K, V> topicsMatching(String re2) {
        topics = List.of();
        pattern = re2;
        return this;
    }

    /** How many partitions are handled at the same time, each on a platform thread. Default: 1. */
    public ListenerBuilder<K, V> concurrency(int handlers) {
        require(handlers >= 1 && handlers <= MAX_CONCURRENCY, "the concurrency must be from 1 to " + MAX_CONCURRENCY);
        concurrency = handlers;
        return this;
    }

    /**
     * After so many failed attempts, a record goes to the dead-letter topic or, without one, the listener stops. Default: 5 with a
     * dead-letter topic, otherwise no limit. The count starts anew when the partition moves or the process restarts.
     */
    public ListenerBuilder<K, V> maxAttempts(int attempts) {
        require(attempts >= 1, "a record needs at least one attempt");
        maxAttempts = attempts;
        return this;
    }

    /** A failure that does not pass this test counts as the last attempt. Default: all pass. */
    public ListenerBuilder<K, V> retryIf(Predicate<Throwable> test) {
        isRetried = test;
        return this;
    }

    /** The pause before the second attempt, which doubles up to the longest. Other partitions go on. Default: 1 second and 1 minute. */
    public ListenerBuilder<K, V> backoff(Duration first, Duration longest) {
        require(
                first.compareTo(Duration.ZERO) > 0 && first.compareTo(longest) <= 0,
                "the first back-off must be positive and at most the longest");
        firstBackoff = Timeouts.bounded(first);
        longestBackoff = Timeouts.bounded(longest);
        return this;
    }

    /** The topic for copies of records that have used up their attempts. A partition waits until its copy is stored. */
    public ListenerBuilder<K, V> deadLetterTopic(String name) {
        TopicNames.refusal(name).ifPresent(problem -> require(false, problem));
        deadLetterTopic = Optional.of(name);
        return this;
    }

    /** Default: {@code DEAD_LETTER} with a dead-letter topic, otherwise {@code STOP}. */
    public ListenerBuilder<K, V> unreadable(Listener.Unreadable policy) {
        unreadable = policy;
        return this;
    }

    /** After this time, a handler is interrupted and its attempt has failed. Default: 1 hour. */
    public ListenerBuilder<K, V> maxHandlerTime(Duration time) {
        require(time.compareTo(Duration.ZERO) > 0, "the maximum time of a handler must be positive");
        maxHandlerTime = Timeouts.bounded(time);
        return this;
    }

    /**
     * How long running handlers may go on when the listener is closed or their partitions move to another member. Then they are
     * interrupted, and the next owner gets their records. Default: 20 seconds. A group waits five minutes at most.
     */
    public ListenerBuilder<K, V> stopTimeout(Duration time) {
        stopTimeout = Timeouts.bounded(time);
        return this;
    }

    private static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Starts the listener, and returns without waiting for a node. */
    public Listener start(Listener.Handler<K, V> handler) {
        String group = config.polling().group();
        boolean hasDeadLetters = deadLetterTopic.isPresent();
        require(!group.isEmpty(), "a listener needs a group");
        require(!topics.isEmpty() || !pattern.isEmpty(), "a listener needs topics");
        require(deadLetterTopic.filter(topics::contains).isEmpty(), "a listener must not read its dead-letter topic");
        require(
                unreadable != Listener.Unreadable.DEAD_LETTER || hasDeadLetters,
                "DEAD_LETTER needs a dead-letter topic");
        require(
                config.polling().onUnreadable().isEmpty(),
                "a listener takes the policy of unreadable(), not onUnreadable()");
        ListenerSettings settings = new ListenerSettings(
                group,
                topics,
                pattern,
                concurrency,
                maxAttempts > 0 ? maxAttempts : hasDeadLetters ? ATTEMPTS_BEFORE_DEAD_LETTER : Integer.MAX_VALUE,
                isRetried,
                firstBackoff,
                longestBackoff,
                deadLetterTopic,
                unreadable != null
                        ? unreadable
                        : hasDeadLetters ? Listener.Unreadable.DEAD_LETTER : Listener.Unreadable.STOP,
                maxHandlerTime,
                stopTimeout);
        GroupListener<K, V> listener = new GroupListener<>(context, config, settings, keys, values, handler);
        listener.start();
        return listener;
    }
}
