package io.jofka.sdk.consume;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import io.jofka.api.model.FetchPosition;
import io.jofka.sdk.consume.FetchBuffer.InFlightFetch;
import io.jofka.sdk.consume.ReadSettings.Reset;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.NotSent;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.json.Problems;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Threads;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Fetches ahead into a {@link FetchBuffer} and returns records from it. Each fetch is one request to a leader, on its
 * own thread. Buffered batches are not fetched again. Thread-safe.
 */
public final class Fetcher implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final String TYPE = "application/vnd.jofka.partition-batches";
    /** Maximum number of concurrent fetches per node. The next fetch covers all partitions that need one by then. */
    private static final int MAX_FETCHES_PER_NODE = 4;
    /** The same for fetches that wait for new records: they must not delay fetches of existing records. */
    private static final int WAITING_PER_NODE = 8;

    private static final int MAX_POSITIONS = 500;
    /** Waiting does not help, so the application has to know. */
    private static final Set<String> DENIALS = Set.of(Fault.FORBIDDEN.name(), Fault.UNAUTHENTICATED.name());

    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final long PAUSE_MS = 100;
    /** Shorter failures are usual when leaders change. */
    private static final long WARN_AFTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Nodes nodes;
    private final TopicLeaders topics;
    private final ReadSettings settings;
    private final ClientMetrics metrics;
    private final FetchSize size;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Set<Thread> fetching = ConcurrentHashMap.newKeySet();
    private final RateLimitedLog warnings = new RateLimitedLog();
    /** An error, such as a lack of memory, after which the buffer may wait for a fetch that never ends. */
    private volatile @Nullable Throwable fatalError;
    /** This and all fields below are guarded by the lock. */
    private final FetchBuffer buffer;

    private final Map<FetchLane, Integer> running = new HashMap<>();
    private Optional<String> lastingFailure = Optional.empty();
    private boolean isFailing;
    private long failingSinceNanos;
    private boolean isWokenUp;
    private boolean isClosed;

    public Fetcher(Nodes nodes, TopicLeaders topics, ReadSettings settings, ClientMetrics metrics) {
        this.nodes = nodes;
        this.topics = topics;
        this.settings = settings;
        this.metrics = metrics;
        this.size = new FetchSize(settings.maxBytes(), settings.maxWait());
        this.buffer = new FetchBuffer(settings.aheadBytes(), settings.bufferBytes());
    }

    /** Fetches from one node: either of existing records, or waiting for new ones. */
    private record FetchLane(int node, boolean isWaiting) {
        int limit() {
            return isWaiting ? WAITING_PER_NODE : MAX_FETCHES_PER_NODE;
        }
    }

    /** Runs {@code work} on the buffer, then starts the fetches that have become necessary. */
    <T> T withBuffer(Function<FetchBuffer, T> work) {
        lock.lock();
        try {
            T result = work.apply(buffer);
            refill();
            return result;
        } finally {
            lock.unlock();
        }
    }

    /** The assigned partitions. */
    public Set<PartitionName> partitions() {
        return withBuffer(FetchBuffer::partitions);
    }

    /** The position in each partition. */
    public Map<PartitionName, Long> positions() {
        return withBuffer(FetchBuffer::positions);
    }

    public long position(PartitionName partition) {
        return withBuffer(buffer -> buffer.position(partition));
    }

    public long lag(PartitionName partition) {
        return withBuffer(buffer -> buffer.lag(partition));
    }

    public Optional<Instant> caughtUpAt(PartitionName partition) {
        return withBuffer(buffer -> buffer.caughtUpAt(partition));
    }

    /** Continues at these offsets and discards what was fetched ahead. */
    public void seek(Map<PartitionName, Long> offsets) {
        run(buffer -> offsets.forEach(buffer::seek));
    }

    /** Makes the next poll return these records of the last one again. */
    public void rewind(List<FetchedRecord> records) {
        run(buffer -> buffer.rewind(records));
    }

    public void pause(Set<PartitionName> partitions, boolean paused) {
        run(buffer -> partitions.forEach(partition -> buffer.pause(partition, paused)));
    }

    public Set<PartitionName> paused() {
        return withBuffer(FetchBuffer::paused);
    }

    /** Removes all partitions. */
    void clear() {
        run(buffer -> buffer.partitions().forEach(buffer::remove));
    }

    /** Like {@link #withBuffer}, for work without a result. */
    void run(Consumer<FetchBuffer> work) {
        withBuffer(buffer -> {
            work.accept(buffer);
            return true;
        });
    }

    /** Makes a waiting {@link #poll}, or else the next one, return. */
    public void wakeUp() {
        lock.lock();
        try {
            isWokenUp = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns up to {@code max} records, and waits for the first until {@code endNanos}. Empty after a timeout or
     * {@link #wakeUp}.
     */
    List<FetchedRecord> poll(int max, long endNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (true) {
                Throwable why = fatalError;
                if (why != null) {
                    throw new IllegalStateException(
                            "The consumer cannot fetch any more, and must be closed: " + why, why);
                }
                List<FetchedRecord> records = buffer.take(max);
                long left = endNanos - System.nanoTime();
                try {
                    refill();
                    metrics.count(Meter.RECORDS_READ, records.size());
                } catch (RuntimeException | Error e) {
                    buffer.rewind(records);
                    throw e;
                }
                if (!records.isEmpty() || isWokenUp || left <= 0) {
                    isWokenUp = false;
                    return records;
                }
                changed.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link #poll}, but takes no records. */
    void awaitWakeUp(long endNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!isWokenUp && endNanos - System.nanoTime() > 0) {
                changed.awaitNanos(endNanos - System.nanoTime());
            }
            isWokenUp = false;
        } finally {
            lock.unlock();
        }
    }

    /** Starts all fetches that are needed and not yet in progress. Call with the lock held. */
    private void refill() {
        if (isClosed || nodes.isClosed()) {
            return;
        }
        Map<FetchLane, List<InFlightFetch>> lanes = new HashMap<>();
        for (InFlightFetch fetch : buffer.beginFetches(this::hasCapacity)) {
            lanes.computeIfAbsent(lane(fetch.partition(), fetch.isAtEnd()), lane -> new ArrayList<>())
                    .add(fetch);
        }
        try {
            start(lanes);
        } catch (Error e) {
            fatalError = e;
            throw e;
        }
    }

    private void start(Map<FetchLane, List<InFlightFetch>> lanes) {
        lanes.forEach((lane, fetches) -> {
            for (int from = 0; from < fetches.size(); from += MAX_POSITIONS) {
                List<InFlightFetch> batch = fetches.subList(from, Math.min(fetches.size(), from + MAX_POSITIONS));
                running.merge(lane, 1, Integer::sum);
                Thread thread = Threads.virtual("jofka-fetch", () -> fetchOrBreak(lane, batch));
                fetching.add(thread);
                thread.start();
            }
        });
    }

    private boolean hasCapacity(PartitionName partition, boolean isAtEnd) {
        FetchLane lane = lane(partition, isAtEnd);
        return running.getOrDefault(lane, 0) < lane.limit();
    }

    private FetchLane lane(PartitionName partition, boolean isAtEnd) {
        return new FetchLane(leader(partition), isAtEnd);
    }

    private int leader(PartitionName partition) {
        return topics.getCached(partition.topic())
                .map(leaders -> leaders.of(partition.partition()))
                .orElse(-1);
    }

    private void fetchOrBreak(FetchLane lane, List<InFlightFetch> fetches) {
        try {
            fetch(lane, fetches);
        } catch (RuntimeException | Error e) {
            fatalError = e;
            wakeUp();
        }
    }

    private void fetch(FetchLane lane, List<InFlightFetch> fetches) {
        List<FetchedPartition> parts = List.of();
        Instant sent = Instant.now();
        String failure = null;
        try {
            parts = partsOf(lane.node(), fetches);
            if (parts.stream().anyMatch(part -> part.problem().isPresent())
                    && parts.stream()
                            .noneMatch(part ->
                                    part.problem().isEmpty() && part.bytes().hasRemaining())) {
                // do not repeat a rejected fetch immediately, unless other partitions have records
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            pause();
            failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
            fetches.forEach(fetch -> topics.requestRefresh(fetch.partition().topic()));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        lock.lock();
        try {
            noteResult(failure);
            boolean isChanged = false;
            for (int i = 0; i < fetches.size(); i++) {
                if (i < parts.size()) {
                    isChanged |= take(fetches.get(i), parts.get(i), sent);
                } else {
                    buffer.cancelFetch(fetches.get(i));
                }
            }
            running.merge(lane, -1, Integer::sum);
            if (isChanged) {
                changed.signalAll();
            }
            refill();
        } finally {
            lock.unlock();
            fetching.remove(Thread.currentThread());
        }
    }

    /** Warns if all fetches have failed for a while. Call with the lock held. */
    private void noteResult(@Nullable String failure) {
        failingSinceNanos = isFailing ? failingSinceNanos : System.nanoTime();
        isFailing = failure != null;
        boolean lasts = isFailing && !isClosed && System.nanoTime() - failingSinceNanos > WARN_AFTER_NANOS;
        lastingFailure = lasts ? Optional.of("Cannot fetch records; retrying. " + failure) : Optional.empty();
        lastingFailure.ifPresent(warnings::warn);
    }

    /** Why all fetches have failed for a while. */
    public Optional<String> problem() {
        return withBuffer(
                buffer -> lastingFailure.filter(any -> !buffer.partitions().isEmpty()));
    }

    /** If the whole request was denied, so is each of its parts. */
    private List<FetchedPartition> partsOf(int node, List<InFlightFetch> fetches)
            throws IOException, InterruptedException {
        try {
            return request(node, fetches);
        } catch (ProblemException e) {
            if (e.isRetriable() || !DENIALS.contains(e.problem().code())) {
                throw e;
            }
            return fetches.stream()
                    .map(fetch -> FetchedPartition.ofProblem(e.problem()))
                    .toList();
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private List<FetchedPartition> request(int node, List<InFlightFetch> fetches)
            throws IOException, InterruptedException {
        List<FetchPosition> positions = fetches.stream()
                .map(fetch -> new FetchPosition(
                        fetch.partition().topic(), fetch.partition().partition(), fetch.offset(), null))
                .toList();
        HttpRequest request = HttpRequest.of("POST", "/api/v1/records/fetch")
                .json(Map.of(
                        "positions",
                        positions,
                        "maxBytes",
                        size.bytes(),
                        "waitMs",
                        settings.maxWait().toMillis(),
                        "isolation",
                        settings.committedOnly() ? "readCommitted" : "readUncommitted"))
                .header("Accept", TYPE)
                .header("Jofka-Topic-Ids", "true")
                .timeout(settings.maxWait().plus(GRACE));
        HttpResponse response = exchange(node, request).orThrow();
        metrics.count(Meter.BYTES_READ, response.body().length);
        return FetchedPartition.all(response.body());
    }

    private HttpResponse exchange(int node, HttpRequest request) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        try {
            HttpResponse response = nodes.exchange(node, request);
            size.onResponse(response.body().length, System.nanoTime() - startNanos);
            return response;
        } catch (NotSent e) {
            throw e;
        } catch (IOException e) {
            size.onFailure();
            throw e;
        }
    }

    /** Returns whether a waiting {@code poll} has something to return or throw. */
    private boolean take(InFlightFetch fetch, FetchedPartition part, Instant sent) {
        if (part.logStart() >= 0
                && part.topicId().filter(id -> buffer.changesTopic(fetch, id)).isPresent()) {
            restart(fetch, part.logStart());
            return true;
        }
        if (part.problem().isEmpty()) {
            buffer.updateHighWatermark(fetch, part.highWatermark(), sent);
            long end = settings.committedOnly() ? part.lastStable() : part.highWatermark();
            return buffer.fill(fetch, new FetchedBatches(part.bytes(), part.nextOffset()), end);
        }
        Problem problem = part.problem().get();
        if (DENIALS.contains(problem.code())
                || (settings.failsOnMissingTopic() && problem.code().equals(Fault.UNKNOWN_TOPIC_OR_PARTITION.name()))) {
            buffer.failOnce(fetch, new ProblemException(problem));
            return true;
        }
        // a missing object blocks the partition until an operator acts
        if (problem.code().equals(Fault.REMOTE_UNAVAILABLE.name())) {
            warnings.warn("Retrying " + fetch.partition() + " at offset " + fetch.offset() + ". " + problem.detail());
        }
        if (!problem.code().equals(Fault.OFFSET_OUT_OF_RANGE.name())) {
            topics.requestRefresh(fetch.partition().topic());
            buffer.cancelFetch(fetch);
            return false;
        }
        if (settings.reset() == Reset.NONE) {
            buffer.fail(fetch, new ProblemException(problem));
            return true;
        }
        long to = settings.reset() == Reset.EARLIEST || fetch.offset() < part.logStart()
                ? part.logStart()
                : part.highWatermark();
        if (to >= 0) {
            if (buffer.isCurrent(fetch)) {
                String why =
                        fetch.offset() < part.logStart() ? " was deleted before it was read." : " is beyond its end.";
                LOG.log(
                        Level.WARNING,
                        "Offset " + fetch.offset() + " of " + fetch.partition() + why + " Reading continues at offset "
                                + to + ".");
            }
            buffer.moveTo(fetch, to);
        } else {
            buffer.cancelFetch(fetch);
        }
        return false;
    }

    private void restart(InFlightFetch fetch, long logStart) {
        String what = "The topic of " + fetch.partition() + " was deleted and created again.";
        if (settings.reset() == Reset.NONE) {
            buffer.fail(fetch, new ProblemException(Problems.of(Fault.OFFSET_OUT_OF_RANGE, what + " Seek first.")));
        } else {
            LOG.log(Level.WARNING, what + " Reading continues at its first record.");
            buffer.restart(fetch, logStart);
            isWokenUp = true;
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        fetching.forEach(Thread::interrupt);
    }
}
