package io.jofka.messaging;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerRecord;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Sends the messages of an outgoing channel, and requests one more for each that is stored or has failed. */
final class OutgoingChannel implements Subscriber<Message<?>> {
    private static final Logger LOG = System.getLogger("io.jofka.messaging");

    private final String name;
    private final String topic;
    private final Class<?> keyType;
    private final Class<?> valueType;
    private final int maxUnacknowledged;
    private final Duration closeTimeout;
    private final Consumer<Throwable> onFailure;
    private final Producer<Object, Object> producer;
    private final AtomicReference<@Nullable Subscription> subscription = new AtomicReference<>();

    /** Acknowledges and requests. Both run the application's code, which must not block the producer's threads. */
    private final ExecutorService outcomes;
    /** A send can wait for a node, and a source may emit on the thread that starts the application. Has at most the requested messages. */
    private final ExecutorService sends;

    OutgoingChannel(JofkaClient client, ChannelConfig channel, Consumer<Throwable> onFailure) {
        this.name = channel.name();
        this.topic = channel.topic();
        this.keyType = channel.type("key-type");
        this.valueType = channel.type("value-type");
        this.maxUnacknowledged = channel.maxUnacknowledged();
        this.closeTimeout = channel.closeTimeout();
        this.onFailure = onFailure;
        this.producer = client.producer(ChannelConfig.serde(keyType), ChannelConfig.serde(valueType));
        this.outcomes = thread("jofka-outgoing-" + name);
        this.sends = thread("jofka-sending-" + name);
    }

    private static ExecutorService thread(String name) {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> new Thread(task, name),
                // a message that arrives after the close is still nacked
                (task, closed) -> task.run());
    }

    @Override
    public void onSubscribe(Subscription offered) {
        if (subscription.compareAndSet(null, offered)) {
            // a generator may emit within the request
            outcomes.execute(() -> offered.request(maxUnacknowledged));
        } else {
            offered.cancel();
        }
    }

    @Override
    public void onNext(Message<?> message) {
        sends.execute(() -> send(message));
    }

    private void send(Message<?> message) {
        try {
            producer.send(record(message.getPayload()), (stored, why) -> outcomes.execute(() -> settle(message, why)));
        } catch (RuntimeException rejected) {
            outcomes.execute(() -> settle(message, rejected));
        }
    }

    @SuppressWarnings("unchecked")
    private ProducerRecord<Object, Object> record(@Nullable Object payload) {
        ProducerRecord<Object, Object> record = payload instanceof ProducerRecord<?, ?> given
                ? (ProducerRecord<Object, Object>) given
                : new ProducerRecord<>(topic, null, payload);
        requireType("key-type", keyType, record.key());
        requireType("value-type", valueType, record.value());
        return record;
    }

    private static void requireType(String attribute, Class<?> type, @Nullable Object content) {
        if (content != null && !type.isInstance(content)) {
            throw new IllegalArgumentException("The " + attribute + " of the channel takes " + type.getTypeName()
                    + ", not " + content.getClass().getTypeName() + ".");
        }
    }

    private void settle(Message<?> message, @Nullable Throwable why) {
        if (why != null) {
            // the message may have no function for a nack
            LOG.log(Level.WARNING, "The channel '" + name + "' nacks a message: " + why.getMessage());
        }
        try {
            CompletionStage<Void> settled = why == null ? message.ack() : message.nack(why);
            settled.exceptionally(this::warnOfCallback);
        } catch (RuntimeException e) {
            warnOfCallback(e);
        }
        if (!outcomes.isShutdown()) {
            Objects.requireNonNull(subscription.get()).request(1);
        }
    }

    private @Nullable Void warnOfCallback(Throwable why) {
        LOG.log(Level.WARNING, "The acknowledgement or nack of a message of the channel '" + name + "' failed.", why);
        return null;
    }

    @Override
    public void onError(Throwable why) {
        LOG.log(Level.ERROR, "The channel '" + name + "' stops, because its source has failed.", why);
        onFailure.accept(why);
    }

    @Override
    public void onComplete() {
        LOG.log(Level.DEBUG, "The source of the channel ''{0}'' has ended.", name);
    }

    /** Waits for the records in progress, and nacks those that are not stored within the close timeout. */
    void close() {
        Subscription source = subscription.get();
        if (source != null) {
            source.cancel();
        }
        producer.close(shutDownAndAwait(sends) ? closeTimeout : Duration.ZERO);
        boolean isSettled = shutDownAndAwait(sends);
        if (!shutDownAndAwait(outcomes) || !isSettled) {
            LOG.log(Level.WARNING, "An acknowledgement of the channel '" + name + "' has not returned.");
        }
    }

    /** Shuts the executor down, and returns whether its tasks have ended in time. */
    private boolean shutDownAndAwait(ExecutorService thread) {
        thread.shutdown();
        try {
            return thread.awaitTermination(closeTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
