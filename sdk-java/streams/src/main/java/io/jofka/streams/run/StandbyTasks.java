package io.jofka.streams.run;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Member;
import io.jofka.api.model.TopicPartitions;
import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import io.jofka.streams.state.StoreFullException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Follows the rows of tasks that other members run and this one may get. A copy is in the folder of its task, and is given
 * to the task when this member gets it.
 *
 * <p>Thread-safe after {@link #warmUp}.
 */
final class StandbyTasks implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final long REFRESH_INTERVAL_MS = 2000;
    private static final int ACCEPTABLE_LAG = 10_000;
    private static final long MAX_WAIT_NANOS = Duration.ofMinutes(10).toNanos();
    private static final long MAX_BUFFER_BYTES = 32L << 20;
    private static final long MIN_BUFFER_BYTES = 1L << 20;
    private static final int MAX_FETCH_BYTES = 4 << 20;

    private final JofkaClient client;
    private final String application;
    private final String topic;
    private final StateDirectories directories;
    private final String member;
    private final int standby;
    private final IntPredicate isRunning;
    private final Consumer<byte[], byte[]> reader;
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** Set before the member joins. */
    private @Nullable Thread follower;

    /** This and the fields below are guarded by this object. */
    private final Map<Integer, RowStore> stores = new HashMap<>();

    private boolean isFull;
    private long lastRefreshMs;

    /**
     * @param member name of this member in the group
     * @param isRunning whether a task belongs to this member now
     */
    StandbyTasks(MemberContext context, String member, IntPredicate isRunning) {
        this.client = context.client();
        this.application = context.plan().application();
        this.topic = context.plan().stateTopic();
        this.directories = context.directories();
        this.member = member;
        this.standby = context.settings().standby();
        this.isRunning = isRunning;
        long buffer = Math.clamp(Runtime.getRuntime().maxMemory() / 16, MIN_BUFFER_BYTES, MAX_BUFFER_BYTES);
        this.reader = client.consumer(
                new ConsumerConfig()
                        .maxRecords(ACCEPTABLE_LAG)
                        .from(ConsumerConfig.From.NONE)
                        .bufferBytes(buffer)
                        .fetchBytes((int) Math.min(buffer, MAX_FETCH_BYTES)),
                Serde.bytes(),
                Serde.bytes());
    }

    /**
     * Before the member joins: copies the tasks that it will get, so that they move when little is left to read. After that,
     * a thread continues with the copies for failures.
     */
    void warmUp() {
        try {
            long end = System.nanoTime() + MAX_WAIT_NANOS;
            boolean isNear = false;
            while (!isNear && !isStopped() && System.nanoTime() < end) {
                pollOnce();
                isNear = isCaughtUp();
            }
            if (standby > 0) {
                follower = Thread.ofPlatform()
                        .name(application + "-copies")
                        .daemon()
                        .start(this::follow);
                return;
            }
        } catch (JofkaException | TaskFailure e) {
            LOG.log(Level.INFO, "{0} joins its group without copies: {1}", application, e.getMessage());
        }
        stop();
        reader.close();
    }

    private void follow() {
        try {
            while (!isStopped()) {
                if (!attempt()) {
                    stopped.await(REFRESH_INTERVAL_MS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException | CancellationException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, application + " continues without copies of other tasks", e);
        } finally {
            stop();
            reader.close();
        }
    }

    private boolean attempt() {
        try {
            return pollOnce();
        } catch (JofkaException e) {
            LOG.log(Level.DEBUG, "Standbys wait for the cluster: {0}", e.getMessage());
            return false;
        }
    }

    private boolean isCaughtUp() {
        return reader.assignment().stream().allMatch(partition -> {
            long lag = reader.lag(partition);
            return lag >= 0 && lag <= ACCEPTABLE_LAG;
        });
    }

    /** Reads some rows, and now and then looks which ones are needed. Returns whether there are any copies. */
    private boolean pollOnce() {
        if (System.currentTimeMillis() - lastRefreshMs() >= REFRESH_INTERVAL_MS) {
            refreshAssignment();
        }
        if (reader.assignment().isEmpty()) {
            return false;
        }
        try {
            apply(reader.poll(POLL_TIMEOUT));
        } catch (ProblemException e) {
            if (!e.is(Fault.OFFSET_OUT_OF_RANGE)) {
                throw e;
            }
            // records were deleted that the copy has or lacks, so it begins again if the others are there
            StateLog.checkBeginning(client, topic, tasks(reader.assignment()));
            beginAnew();
        }
        return true;
    }

    private synchronized long lastRefreshMs() {
        return lastRefreshMs;
    }

    private void refreshAssignment() {
        Set<Integer> wanted = desiredTasks();
        Map<TopicPartition, Long> positions = new HashMap<>();
        synchronized (this) {
            wanted.removeIf(isRunning::test);
            if (isStopped() || isFull) {
                wanted.clear();
            }
            boolean isSame =
                    stores.keySet().equals(wanted) && reader.assignment().equals(partitions(wanted));
            // older copies may have rows whose deletion the topic no longer has
            boolean isOld = lastRefreshMs != 0
                    && System.currentTimeMillis() - lastRefreshMs > StateDirectories.MAX_AGE.toMillis();
            lastRefreshMs = System.currentTimeMillis();
            if (isSame && !isOld) {
                return;
            }
            Set.copyOf(stores.keySet()).stream()
                    .filter(task -> isOld || !wanted.contains(task))
                    .forEach(this::release);
            try {
                for (int task : wanted) {
                    RowStore store = stores.computeIfAbsent(task, directories::open);
                    if (isOld) {
                        store.clear();
                    }
                    positions.put(new TopicPartition(topic, task), store.nextOffset());
                }
            } catch (StoreFullException e) {
                releaseMemory();
                positions.clear();
            }
        }
        reader.assign(positions.keySet());
        positions.forEach(reader::seek);
    }

    private Set<TopicPartition> partitions(Set<Integer> tasks) {
        return tasks.stream().map(task -> new TopicPartition(topic, task)).collect(Collectors.toSet());
    }

    private static Set<Integer> tasks(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::partition).collect(Collectors.toSet());
    }

    private Set<Integer> desiredTasks() {
        Map<String, List<Integer>> members = new HashMap<>();
        for (Member one : members()) {
            List<TopicPartitions> target = one.target();
            members.put(
                    one.member(),
                    (target == null ? one.assignment() : target)
                            .stream()
                                    .filter(assigned -> assigned.topic().equals(topic))
                                    .flatMap(assigned -> assigned.partitions().stream())
                                    .sorted()
                                    .toList());
        }
        AssignmentForecast forecast = new AssignmentForecast(members);
        if (members.isEmpty()) {
            // nobody runs the tasks, so nothing is gained by waiting
            return new HashSet<>();
        }
        return new HashSet<>(
                forecast.has(member) ? forecast.afterFailures(member, standby) : forecast.afterJoining(member));
    }

    private List<Member> members() {
        try {
            return client.admin().groups().members(application);
        } catch (ProblemException e) {
            if (e.is(Fault.GROUP_ID_NOT_FOUND)) {
                return List.of();
            }
            throw e;
        }
    }

    private synchronized void apply(List<ConsumerRecord<byte[], byte[]>> records) {
        if (System.currentTimeMillis() - lastRefreshMs > StateDirectories.MAX_AGE.toMillis()) {
            // the machine has slept: the next look begins again
            return;
        }
        Map<Integer, List<Row>> rows = new HashMap<>();
        Map<Integer, Long> ends = new HashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            byte[] key = record.key();
            if (key != null) {
                rows.computeIfAbsent(record.partition(), any -> new ArrayList<>())
                        .add(new Row(Bytes.of(key), record.value()));
            }
            ends.put(record.partition(), record.offset() + 1);
        }
        try {
            ends.forEach((task, end) -> {
                RowStore store = stores.get(task);
                if (store != null) {
                    store.apply(rows.getOrDefault(task, List.of()), end);
                }
            });
        } catch (StoreFullException e) {
            releaseMemory();
        }
    }

    private void beginAnew() {
        synchronized (this) {
            stores.values().forEach(RowStore::clear);
        }
        Set<TopicPartition> all = reader.assignment();
        reader.seekToBeginning(all);
    }

    /** Closes all copies for good if there are any, since the tasks of this member need the memory. */
    synchronized boolean releaseMemory() {
        if (!isFull) {
            LOG.log(Level.WARNING, "{0} has no memory for copies of other tasks, and continues without", application);
        }
        isFull = true;
        if (stores.isEmpty()) {
            return false;
        }
        Set.copyOf(stores.keySet()).forEach(this::release);
        return true;
    }

    /** Gives the copy of a task away, if there is one. */
    synchronized @Nullable RowStore take(int task) {
        return stores.remove(task);
    }

    private void release(int task) {
        RowStore store = take(task);
        if (store != null) {
            store.close();
        }
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Closes all copies. The thread that reads ends soon. */
    synchronized void stop() {
        stopped.countDown();
        Set.copyOf(stores.keySet()).forEach(this::release);
        reader.wakeUp();
    }

    /** Ends all copies and waits until nothing is read any more. */
    @Override
    public void close() {
        stop();
        Thread thread = follower;
        if (thread != null) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        } else {
            reader.close();
        }
    }
}
