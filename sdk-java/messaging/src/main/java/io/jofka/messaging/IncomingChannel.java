package io.jofka.messaging;

import io.jofka.messaging.AckTracker.Delivery;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * One subscription to an incoming channel. Its thread polls, delivers and commits by turns. Requests and acknowledgements come
 * from any thread, and only change the state under the monitor of this object.
 */
final class IncomingChannel implements Subscription, RebalanceListener {
    private static final Logger LOG = System.getLogger("io.jofka.messaging");

    /** How long the thread delivers or polls before it turns to commits and to the group. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final Duration ACK_WARNING_DELAY = Duration.ofMinutes(1);

    /** For the last commit and for leaving the group. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(30);

    private final Settings settings;
    private final Subscriber<? super Message<?>> subscriber;
    private final java.util.function.Consumer<Throwable> onFailure;
    private final @Nullable DeadLetters deadLetters;
    private final Consumer<Object, Object> consumer;
    private final Thread thread;

    // only for the thread
    private final ArrayDeque<Polled> polled = new ArrayDeque<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();
    private long committedNanos = System.nanoTime();
    private long warnedNanos = System.nanoTime();

    // guarded by this
    private final AckTracker deliveries = new AckTracker();
    private long demand;
    private boolean isInSubscriber;
    private boolean isStopping;
    private boolean isApplicationStopping;
    private long stopByNanos;
    private @Nullable Throwable failure;

    record Settings(
            String name,
            List<String> topics,
            String group,
            ConsumerConfig.From from,
            Serde<Object> keys,
            Serde<Object> values,
            boolean deliversRecords,
            Optional<String> deadLetterTopic,
            int maxUnacknowledged,
            Duration closeTimeout) {
        static Settings of(ChannelConfig channel) {
            List<String> topics =
                    Stream.of(channel.topic().split(",", -1)).map(String::strip).toList();
            Optional<String> deadLetterTopic = channel.text("dead-letter-topic");
            if (deadLetterTopic.filter(topics::contains).isPresent()) {
                throw channel.invalid("reads its own dead-letter-topic");
            }
            return new Settings(
                    channel.name(),
                    topics,
                    channel.text("group").orElseThrow(() -> channel.invalid("needs the attribute group")),
                    ConsumerConfig.From.valueOf(
                            channel.choice("from", "earliest", "latest").toUpperCase(Locale.ROOT)),
                    ChannelConfig.serde(channel.type("key-type")),
                    ChannelConfig.serde(channel.type("value-type")),
                    channel.choice("payload", "value", "record").equals("record"),
                    deadLetterTopic,
                    channel.maxUnacknowledged(),
                    channel.closeTimeout());
        }
    }

    /** A record that waits for demand. Its bytes are kept only for a dead-letter topic. */
    private record Polled(
            ConsumerRecord<Object, Object> record, @Nullable ConsumerRecord<byte[], byte[]> stored) {}

    IncomingChannel(
            JofkaClient client,
            Settings settings,
            Subscriber<? super Message<?>> subscriber,
            java.util.function.Consumer<Throwable> onFailure) {
        this.settings = settings;
        this.subscriber = subscriber;
        this.onFailure = onFailure;
        ConsumerConfig config =
                new ConsumerConfig(settings.group()).from(settings.from()).autoCommit(false);
        DeadLetters letters = settings.deadLetterTopic()
                .map(topic -> new DeadLetters(client, topic, settings.group()))
                .orElse(null);
        if (letters != null) {
            config.interceptor(letters)
                    .onUnreadable(record -> letters.send(
                                    letters.stored(record.topic(), record.partition(), record.offset()),
                                    new DataException("Cannot deserialize the record: " + record.reason(), null))
                            .join());
        }
        this.deadLetters = letters;
        this.consumer = client.consumer(config, settings.keys(), settings.values());
        this.thread = new Thread(this::run, "jofka-incoming-" + settings.name());
    }

    void start() {
        subscriber.onSubscribe(this);
        thread.start();
    }

    @Override
    public synchronized void request(long count) {
        if (count <= 0) {
            fail(new IllegalArgumentException("A subscriber must request at least one message, not " + count + "."));
        } else {
            demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
            notifyAll();
        }
    }

    /** Ends the deliveries. Messages in progress have the close timeout to be acknowledged. */
    @Override
    public synchronized void cancel() {
        if (!isStopping) {
            isStopping = true;
            stopByNanos = System.nanoTime() + settings.closeTimeout().toNanos();
            notifyAll();
        }
    }

    /** Cancels because the application stops. What fails from now on is no failure of the channel. */
    synchronized void stop() {
        isApplicationStopping = true;
        cancel();
    }

    private synchronized void fail(Throwable why) {
        if (isApplicationStopping || failure != null) {
            LOG.log(Level.WARNING, "A failure while the channel '" + settings.name() + "' stops: " + why);
        } else {
            LOG.log(Level.ERROR, "The channel '" + settings.name() + "' stops. No record is skipped.", why);
            failure = why;
            onFailure.accept(why);
            cancel();
        }
    }

    private synchronized boolean isStopping() {
        return isStopping;
    }

    private void run() {
        try {
            consumer.subscribe(settings.topics(), this);
            while (!isStopping()) {
                poll();
                deliver();
                if (System.nanoTime() - committedNanos >= POLL_INTERVAL.toNanos()) {
                    commit();
                    warnOfOverdue();
                }
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
        try (consumer) {
            onRevoked(consumer.assignment());
        } catch (RuntimeException e) {
            fail(e);
        }
        if (deadLetters != null) {
            deadLetters.close(settings.closeTimeout());
        }
        failure().ifPresent(subscriber::onError);
    }

    private synchronized Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** While records wait for demand, it polls only to stay in the group. */
    private void poll() {
        if (polled.isEmpty()) {
            consumer.resume(consumer.paused());
        } else {
            consumer.pause(consumer.assignment());
        }
        List<ConsumerRecord<Object, Object>> records = consumer.poll(polled.isEmpty() ? POLL_INTERVAL : Duration.ZERO);
        synchronized (this) {
            for (ConsumerRecord<Object, Object> record : records) {
                deliveries.read(record.topicPartition(), record.offset());
                polled.addLast(new Polled(
                        record,
                        deadLetters == null
                                ? null
                                : deadLetters.stored(record.topic(), record.partition(), record.offset())));
            }
        }
        if (deadLetters != null) {
            deadLetters.forgetLastPoll();
        }
    }

    private void deliver() {
        long endNanos = System.nanoTime() + POLL_INTERVAL.toNanos();
        while (!polled.isEmpty() && endNanos - System.nanoTime() > 0) {
            Message<?> message = next(endNanos);
            if (message == null) {
                return;
            }
            try {
                subscriber.onNext(message);
            } finally {
                leaveSubscriber();
            }
        }
    }

    private synchronized @Nullable Message<?> next(long endNanos) {
        BooleanSupplier mayDeliver = () -> demand > 0 && deliveries.size() < settings.maxUnacknowledged();
        if (!await(() -> isStopping || mayDeliver.getAsBoolean(), endNanos) || isStopping) {
            return null;
        }
        demand--;
        isInSubscriber = true;
        Polled next = polled.removeFirst();
        ConsumerRecord<Object, Object> record = next.record();
        ConsumerRecord<byte[], byte[]> stored = next.stored();
        Delivery delivery = deliveries.deliver(record.topicPartition(), record.offset(), System.nanoTime());
        return new IncomingMessage(
                settings.deliversRecords() ? record : record.value(),
                () -> settle(delivery, true),
                why -> nack(delivery, stored, why));
    }

    /** An interrupt was meant for the subscriber, and must not cut the last commit short. */
    private synchronized void leaveSubscriber() {
        isInSubscriber = false;
        Thread.interrupted();
    }

    private synchronized void settle(Delivery delivery, boolean isAcknowledged) {
        deliveries.settle(delivery, isAcknowledged);
        notifyAll();
    }

    /** During a stop, the stop may be the reason for a nack, so the record is left for the next start. */
    private CompletionStage<Void> nack(
            Delivery delivery, @Nullable ConsumerRecord<byte[], byte[]> stored, Throwable why) {
        if (deadLetters == null || stored == null || isStopping()) {
            giveUp(delivery, "was nacked", why);
            return CompletableFuture.completedFuture(null);
        }
        return deadLetters.send(stored, why).handle((copy, notStored) -> {
            if (notStored == null) {
                settle(delivery, true);
            } else {
                giveUp(delivery, "was nacked, and the dead-letter topic has not stored it", notStored);
            }
            return null;
        });
    }

    private void giveUp(Delivery delivery, String what, Throwable why) {
        fail(new IllegalStateException("The record at " + delivery + " " + what + ": " + why, why));
        settle(delivery, false);
    }

    private void commit() {
        Map<TopicPartition, Long> offsets;
        synchronized (this) {
            offsets = deliveries.committable();
        }
        offsets.entrySet().removeAll(committed.entrySet());
        try {
            if (!offsets.isEmpty()) {
                consumer.commit(offsets);
                committed.putAll(offsets);
            }
        } catch (JofkaException e) {
            LOG.log(
                    Level.WARNING,
                    "The channel '" + settings.name() + "' has not committed, so records may be read again. "
                            + e.getMessage());
        }
        committedNanos = System.nanoTime();
    }

    private synchronized void warnOfOverdue() {
        long dueNanos = System.nanoTime() - ACK_WARNING_DELAY.toNanos();
        if (warnedNanos - dueNanos < 0) {
            deliveries.unacknowledgedBefore(dueNanos).ifPresent(delivery -> {
                warnedNanos = System.nanoTime();
                LOG.log(
                        Level.WARNING,
                        "The channel '" + settings.name() + "' has waited for over a minute for the record at "
                                + delivery + " to be acknowledged, and commits nothing after it.");
            });
        }
    }

    @Override
    public void onRevoked(Set<TopicPartition> partitions) {
        synchronized (this) {
            long endNanos = isStopping
                    ? stopByNanos
                    : System.nanoTime() + settings.closeTimeout().toNanos();
            if (!await(() -> !deliveries.awaitsOutcome(partitions), endNanos)) {
                LOG.log(
                        Level.WARNING,
                        "The channel '" + settings.name() + "' gives up " + partitions
                                + " with messages that are not acknowledged. They will be read again.");
            }
        }
        commit();
        onLost(partitions);
    }

    @Override
    public synchronized void onLost(Set<TopicPartition> partitions) {
        polled.removeIf(next -> partitions.contains(next.record().topicPartition()));
        deliveries.remove(partitions);
        committed.keySet().removeAll(partitions);
    }

    /** Returns whether the condition became true in time. An interrupt stops the channel. */
    private synchronized boolean await(BooleanSupplier condition, long endNanos) {
        try {
            while (!condition.getAsBoolean()) {
                long left = endNanos - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } catch (InterruptedException e) {
            fail(e);
            return false;
        }
    }

    boolean hasEnded() {
        return thread.getState() == Thread.State.TERMINATED;
    }

    /** After {@link #stop}: waits until the channel has left its group. Interrupts a subscriber that takes too long. */
    void awaitEnd() {
        try {
            thread.join(settings.closeTimeout().toMillis());
            synchronized (this) {
                if (isInSubscriber) {
                    thread.interrupt();
                }
            }
            thread.join(LEAVE_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            LOG.log(Level.WARNING, "The channel '" + settings.name() + "' has not ended. Records may be read again.");
        }
    }
}
