package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.Backoff;
import io.jofka.sdk.http.EventStream;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A tail over server-sent events. A thread reads ahead until the queue is full, and reconnects when the stream
 * ends.
 */
final class EventTail<K, V> implements Tail<K, V> {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final int MAX_READ_AHEAD = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Nodes nodes;
    private final TailConfig config;
    private final RecordReader<K, V> reader;
    private final RateLimitedLog outages = new RateLimitedLog();
    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(MAX_READ_AHEAD);
    private final Thread follower;
    private volatile @Nullable EventStream stream;
    private volatile boolean isClosed;
    private String cursor;
    /** Taken from the queue, but not passed yet: a record that cannot be decoded at the moment, or the end of the tail. */
    private @Nullable Arrival held;

    /**
     * What the thread puts into the queue: a record, the failure that ends the tail, or neither if only the cursor
     * moved.
     */
    private record Arrival(
            String cursor,
            Map<String, @Nullable Object> members,
            @Nullable JofkaException failure) {}

    EventTail(Nodes nodes, TailConfig config, RecordReader<K, V> reader) {
        this.nodes = nodes;
        this.config = config;
        this.reader = reader;
        this.cursor = config.cursor();
        this.follower = Threads.virtual("jofka-tail", this::follow);
        follower.start();
    }

    @Override
    public @Nullable ConsumerRecord<K, V> next(Duration longest) {
        long end = Timeouts.endNanos(longest);
        try {
            while (!isClosed) {
                Arrival arrival = held != null ? held : arrivals.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (arrival == null) {
                    return null;
                }
                held = arrival;
                if (arrival.failure() != null) {
                    throw arrival.failure();
                }
                if (!arrival.members().isEmpty()) {
                    return read(arrival, end);
                }
                advanceCursor(arrival);
            }
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while tailing a topic");
        }
    }

    /** Null if the record cannot be decoded in time. An unreadable one is passed with its exception. */
    private @Nullable ConsumerRecord<K, V> read(Arrival arrival, long endNanos) {
        List<FetchedRecord> stored = List.of(JsonRecord.stored(config.topic(), arrival.members()));
        try {
            ConsumerRecord<K, V> record = new Retries(Timeouts.left(endNanos))
                    .call(() -> isClosed ? null : reader.batch(stored).read(0));
            if (record != null) {
                advanceCursor(arrival);
            }
            return record;
        } catch (JofkaException failure) {
            if (RecordReader.isUnreadable(failure)) {
                advanceCursor(arrival);
            }
            if (!failure.isTransient() || Thread.currentThread().isInterrupted()) {
                throw failure;
            }
            warn(failure);
            return null;
        }
    }

    private void advanceCursor(Arrival arrival) {
        cursor = arrival.cursor();
        held = null;
    }

    private void warn(JofkaException failure) {
        outages.warn("Cannot follow topic '" + config.topic() + "' now; retrying. " + failure.getMessage());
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
                } catch (JofkaException failure) {
                    if (!failure.isTransient() || isClosed || nodes.isClosed()) {
                        throw failure;
                    }
                    warn(failure);
                }
                TimeUnit.NANOSECONDS.sleep(backoff.nextNanos());
            }
        } catch (JofkaException failure) {
            end(new Arrival(at, Map.of(), failure));
        } catch (RuntimeException | Error failure) {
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

    private Arrival arrival(String at, EventStream.Event event) {
        return switch (event.name()) {
            case "record" -> new Arrival(at, Json.members(event.data().getBytes(StandardCharsets.UTF_8)), null);
            case "problem" -> {
                ProblemException problem = new ProblemException(
                        Problems.read(Json.members(event.data().getBytes(StandardCharsets.UTF_8))));
                // the next connection shows whether the client can log in again
                yield new Arrival(
                        at, Map.of(), problem.isRetriable() || problem.is(Fault.UNAUTHENTICATED) ? null : problem);
            }
            case "lagged" -> {
                Object gap = Json.members(event.data().getBytes(StandardCharsets.UTF_8))
                        .get("gap");
                if (gap != null) {
                    LOG.log(
                            Level.WARNING,
                            "Records of topic '" + config.topic() + "' were deleted before the tail read them: " + gap);
                }
                yield new Arrival(at, Map.of(), null);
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
