package io.jofka.sdk;

import io.jofka.sdk.consume.MemberSettings;
import io.jofka.sdk.consume.ReadSettings;
import io.jofka.sdk.error.UnreadableRecord;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Settings for a new consumer, for example {@code new ConsumerConfig("billing").maxRecords(100)}. Not thread-safe.
 * Later changes do not affect existing consumers.
 */
public final class ConsumerConfig {
    private final String group;
    private String instance = "";
    private String member = "";
    private From from = From.EARLIEST;
    private boolean committedOnly = true;
    private boolean autoCommit = true;
    private Duration autoCommitInterval = Duration.ofSeconds(5);
    private int maxRecords = 500;
    private int fetchBytes = 4 << 20;
    private long bufferBytes = 32L << 20;
    private boolean failsOnMissingTopic;
    private Duration fetchWait = Duration.ofSeconds(2);
    private Duration sessionTimeout = Duration.ofSeconds(45);
    private Duration maxPollInterval = Duration.ofMinutes(5);
    private Optional<String> assignor = Optional.empty();
    private Optional<java.util.function.Consumer<UnreadableRecord>> onUnreadable = Optional.empty();
    private final List<Interceptor> interceptors = new ArrayList<>(0);

    /** Where to start reading if no offset is committed, or if the log ends before the offset. */
    public enum From {
        EARLIEST(ReadSettings.Reset.EARLIEST),
        /** A group still reads partitions from their start that were created after it first subscribed. */
        LATEST(ReadSettings.Reset.LATEST),
        /** {@code poll} fails until you call {@code seek}. */
        NONE(ReadSettings.Reset.NONE);

        private final ReadSettings.Reset reset;

        From(ReadSettings.Reset reset) {
            this.reset = reset;
        }
    }

    /**
     * Settings for a member of this group. The group divides partitions among its members and continues at its
     * committed offsets.
     */
    public ConsumerConfig(String group) {
        this.group = group;
    }

    /** Settings for a consumer without a group, for use with {@link Consumer#assign}. */
    public ConsumerConfig() {
        this("");
    }

    /**
     * Makes the consumer a static member with this name. It keeps its partitions if it returns within its session
     * timeout.
     */
    public ConsumerConfig instance(String name) {
        instance = name;
        return this;
    }

    /** Name of the consumer as a member of its group; a random one by default. Of two consumers with one name, the earlier one fails. */
    public ConsumerConfig member(String name) {
        member = name;
        return this;
    }

    /** Where to start reading; {@link From#EARLIEST} by default. */
    public ConsumerConfig from(From place) {
        from = place;
        return this;
    }

    /** Whether to skip records of open and aborted transactions; true by default. */
    public ConsumerConfig committedOnly(boolean only) {
        committedOnly = only;
        return this;
    }

    /** Whether {@code poll} commits the records from earlier polls; true by default. */
    public ConsumerConfig autoCommit(boolean commits) {
        autoCommit = commits;
        return this;
    }

    /** Minimum time between automatic commits; 5 s by default. */
    public ConsumerConfig autoCommitInterval(Duration interval) {
        autoCommitInterval = Timeouts.bounded(interval);
        return this;
    }

    /** Maximum number of records that one {@code poll} returns; 500 by default. */
    public ConsumerConfig maxRecords(int most) {
        maxRecords = most;
        return this;
    }

    /**
     * Whether {@code poll} throws {@code UNKNOWN_TOPIC_OR_PARTITION} if a topic was deleted. By default the consumer waits,
     * and continues at its position if the topic is created again.
     */
    public ConsumerConfig failOnMissingTopic(boolean fails) {
        failsOnMissingTopic = fails;
        return this;
    }

    /** How long a node holds a fetch that finds no records; 2 s by default, at most 30 s. */
    public ConsumerConfig fetchWait(Duration longest) {
        if (longest.compareTo(Duration.ofMillis(1)) < 0 || longest.compareTo(Duration.ofSeconds(30)) > 0) {
            throw new IllegalArgumentException("A fetch can wait for 1 ms to 30 s, not " + longest + ".");
        }
        fetchWait = longest;
        return this;
    }

    /** Maximum size of a fetch response in bytes; 4 MiB by default, at most 16 MiB. */
    public ConsumerConfig fetchBytes(int most) {
        fetchBytes = most;
        return this;
    }

    /**
     * Fetching pauses while more than this many bytes are buffered; 32 MiB by default. Paused partitions do not count, so
     * that others are still read.
     */
    public ConsumerConfig bufferBytes(long most) {
        bufferBytes = most;
        return this;
    }

    /**
     * Time without a heartbeat after which other members get the partitions; 45 s by default. Heartbeats continue while
     * you process records.
     */
    public ConsumerConfig sessionTimeout(Duration silence) {
        sessionTimeout = Timeouts.bounded(silence);
        return this;
    }

    /** The consumer leaves its group if it does not call {@code poll} within this time; 5 minutes by default. */
    public ConsumerConfig maxPollInterval(Duration longest) {
        maxPollInterval = Timeouts.bounded(longest);
        return this;
    }

    /** How the group assigns partitions to its members: {@code uniform} (the default) or {@code range}. */
    public ConsumerConfig assignor(String name) {
        assignor = Optional.of(name);
        return this;
    }

    /** Adds an interceptor for all records. Interceptors run in the order in which they were added. */
    public ConsumerConfig interceptor(Interceptor interceptor) {
        interceptors.add(interceptor);
        return this;
    }

    /**
     * Passes the records that cannot be deserialized to this handler, for example to log or park them. If it returns, the record is
     * skipped. By default, {@code poll} throws a {@code DataException} until you seek past the record.
     */
    public ConsumerConfig onUnreadable(java.util.function.Consumer<UnreadableRecord> handler) {
        onUnreadable = Optional.of(handler);
        return this;
    }

    /** The settings that do not concern fetching. */
    record Polling(
            String group,
            int maxRecords,
            Optional<Duration> autoCommit,
            List<Interceptor> interceptors,
            Optional<java.util.function.Consumer<UnreadableRecord>> onUnreadable) {
        Polling withoutAutoCommit() {
            return new Polling(group, maxRecords, Optional.empty(), interceptors, onUnreadable);
        }
    }

    Polling polling() {
        boolean commits = autoCommit && !group.isEmpty();
        return new Polling(
                group,
                maxRecords,
                commits ? Optional.of(autoCommitInterval) : Optional.empty(),
                List.copyOf(interceptors),
                onUnreadable);
    }

    ReadSettings reading() {
        return new ReadSettings(
                fetchBytes,
                Math.max(1, fetchBytes / 4),
                bufferBytes,
                fetchWait,
                from.reset,
                committedOnly,
                failsOnMissingTopic);
    }

    MemberSettings member(List<String> topics, String pattern) {
        String dynamic = member.isEmpty() ? "sdk-" + UUID.randomUUID() : member;
        return new MemberSettings(
                group,
                instance.isEmpty() ? dynamic : instance,
                !instance.isEmpty(),
                topics,
                pattern,
                sessionTimeout,
                maxPollInterval,
                from.reset,
                assignor);
    }
}
