package io.jofka.sdk;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.Backoff;
import io.jofka.sdk.http.EventStream;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A tail over server-sent events. A virtual thread reads ahead until the queue is full, and reconnects when the stream
 * ends.
 */
final class EventTail<K, V> implements Tail<K, V> {
    private static final int AHEAD = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Nodes nodes;
    private final TailConfig config;
    private final Serde<K> keys;
    private final Serde<V> values;
    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(AHEAD);
    private final Thread follower;
    private volatile @Nullable EventStream stream;
    private volatile boolean isClosed;
    private String cursor;

    /**
     * What the thread puts into the queue: a record, the failure that ends the tail, or neither if only the cursor
     * moved.
     */
    private record Arrival(
            String cursor,
            Map<String, @Nullable Object> members,
            @Nullable JofkaException failure) {}

    EventTail(Nodes nodes, TailConfig config, Serde<K> keys, Serde<V> values) {
        this.nodes = nodes;
        this.config = config;
        this.keys = keys;
        this.values = values;
        this.cursor = config.cursor();
        this.follower = Thread.ofVirtual().name("jofka-tail").start(this::follow);
    }

    @Override
    public @Nullable ConsumerRecord<K, V> next(Duration longest) {
        long end = System.nanoTime() + longest.toNanos();
        try {
            while (!isClosed) {
                Arrival arrival = arrivals.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (arrival == null) {
                    return null;
                }
                if (arrival.failure() != null) {
                    throw arrival.failure();
                }
                cursor = arrival.cursor();
                if (!arrival.members().isEmpty()) {
                    return JsonRecord.read(config.topic(), arrival.members(), keys, values);
                }
            }
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while tailing a topic");
        }
    }

    @Override
    public String cursor() {
        return cursor;
    }

    private void follow() {
        Backoff backoff = new Backoff();
        String at = config.cursor();
        try {
            while (!isClosed) {
                try (EventStream events = new EventStream(nodes.open(request(at)))) {
                    stream = events;
                    EventStream.Event event = events.next();
                    while (event != null) {
                        at = event.id().isEmpty() ? at : event.id();
                        backoff.reset();
                        arrivals.put(arrival(at, event));
                        event = events.next();
                    }
                } catch (IOException broken) {
                    // reconnect at the cursor
                }
                TimeUnit.NANOSECONDS.sleep(backoff.nextNanos());
            }
        } catch (JofkaException failure) {
            end(new Arrival(at, Map.of(), failure));
        } catch (RuntimeException failure) {
            end(new Arrival(at, Map.of(), new DataException("The tail failed: " + failure, failure)));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void end(Arrival last) {
        try {
            arrivals.put(last);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private HttpRequest request(String at) {
        String filter = config.filter().isEmpty() ? "" : "&" + config.filter();
        String path = "/api/v1/topics/" + HttpRequest.encoded(config.topic()) + "/records?format=base64" + filter;
        HttpRequest request = HttpRequest.get(
                        at.isEmpty() ? path + "&from=" + HttpRequest.encoded(config.from()) : path)
                .header("Accept", "text/event-stream")
                .timeout(TIMEOUT);
        return at.isEmpty() ? request : request.header("Last-Event-ID", at);
    }

    private static Arrival arrival(String at, EventStream.Event event) {
        return switch (event.name()) {
            case "record" -> new Arrival(at, Json.members(event.data().getBytes(StandardCharsets.UTF_8)), null);
            case "problem" -> {
                ProblemException problem = new ProblemException(
                        Problems.read(Json.members(event.data().getBytes(StandardCharsets.UTF_8))));
                yield new Arrival(at, Map.of(), problem.isRetriable() ? null : problem);
            }
            default -> new Arrival(at, Map.of(), null);
        };
    }

    @Override
    public void close() {
        isClosed = true;
        follower.interrupt();
        EventStream open = stream;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // already closed
            }
        }
        // wakes a thread that waits in next()
        arrivals.offer(new Arrival(cursor, Map.of(), null));
    }
}
