package io.jofka.streams.run;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.RebalanceListener;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.watch.ClusterRows;
import io.jofka.streams.watch.MemberExchange;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A member of an application. The group gives it partitions of the state topic, and with each the task of that number.
 * Thread-safe.
 */
public final class Application implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);
    private static final Duration TASK_STOP_TIMEOUT = Duration.ofSeconds(30);
    /** A record that is given up could not be told from one that was sent, so it is tried for as long as possible. */
    private static final Duration DELIVERY_TIMEOUT = Duration.ofDays(1);

    private static final long MAX_UNSENT_BYTES = 64L << 20;

    private final Plan plan;
    private final TopicSetup setup;
    private final Producer<byte[], byte[]> producer;
    private final Consumer<byte[], byte[]> member;
    private final MemberContext context;
    private final MemberExchange exchange;
    private final StandbyTasks standbys;
    private final Map<Integer, TaskRunner> tasks = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable TaskFailure> failure = new AtomicReference<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isClosing;
    private long reportedNanos = System.nanoTime();
    private long checkedNanos = System.nanoTime();

    /** Checks the topics and joins the group. */
    public Application(JofkaClient client, Plan plan, Settings settings) {
        this.plan = plan;
        this.setup = new TopicSetup(client.admin().topics(), plan);
        TopicSetup.Layout layout = setup.prepare();
        this.producer = client.producer(
                new ProducerConfig()
                        .deliveryTimeout(DELIVERY_TIMEOUT)
                        .maxBlock(DELIVERY_TIMEOUT)
                        .bufferBytes(
                                Math.min(MAX_UNSENT_BYTES, Runtime.getRuntime().maxMemory() / 8)),
                Serde.bytes(),
                Serde.bytes());
        String name = MemberExchange.newName();
        this.member = client.consumer(
                new ConsumerConfig(plan.application())
                        .member(name)
                        .autoCommit(false)
                        .from(ConsumerConfig.From.LATEST)
                        .sessionTimeout(settings.sessionTimeout()),
                Serde.bytes(),
                Serde.bytes());
        StateDirectories directories = new StateDirectories(settings.dir(), plan.application(), layout.stateId());
        directories.deleteOld();
        TaskReports reports = new TaskReports(this::failed);
        GlobalTables globals = new GlobalTables(client, plan.globals(), reports);
        this.context = new MemberContext(
                client, producer, plan, layout, settings, new MemberContext.LocalRows(directories, globals), reports);
        this.exchange = new MemberExchange(
                client.admin().streams(), plan, context.reports().watch(), layout.tasks(), name);
        this.standbys = new StandbyTasks(context, name, tasks::containsKey);
        Thread.ofPlatform().name(plan.application()).start(this::run);
    }

    private void failed(TaskFailure why) {
        if (failure.compareAndSet(null, why)) {
            LOG.log(Level.ERROR, "{0} stops: {1}", plan.application(), why.getMessage());
        }
        isClosing = true;
        standbys.stop();
        member.wakeUp();
    }

    private void run() {
        try {
            standbys.warmUp();
            member.subscribe(List.of(plan.stateTopic()), new Assignment());
            while (!isClosing) {
                attempt();
            }
        } catch (TaskFailure e) {
            failed(e);
        } catch (RuntimeException | Error e) {
            failed(new TaskFailure("The member failed: " + e, e));
        } finally {
            leave();
            ended.countDown();
        }
    }

    private void attempt() {
        try {
            member.poll(POLL_TIMEOUT);
            if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL.toNanos()) {
                reportOffsets();
            }
            if (System.nanoTime() - checkedNanos >= CHECK_EVERY.toNanos()) {
                checkedNanos = System.nanoTime();
                setup.checkChanges();
            }
        } catch (JofkaException e) {
            if (!e.isRetriable() && !e.isOutcomeUnknown()) {
                throw e;
            }
            LOG.log(Level.INFO, "The group of {0} did not answer: {1}", plan.application(), e.getMessage());
        }
    }

    /** Commits the positions of the tasks to the group, so that it shows their lag. */
    private void reportOffsets() {
        reportedNanos = System.nanoTime();
        Map<TopicPartition, Long> offsets = context.reports().takeOffsets();
        if (!offsets.isEmpty()) {
            try {
                member.commit(offsets);
            } catch (JofkaException e) {
                context.reports().requeueOffsets(offsets);
                LOG.log(Level.DEBUG, "The lag is not up to date: {0}", e.getMessage());
            }
        }
    }

    private void leave() {
        exchange.close();
        standbys.close();
        try {
            member.close();
        } catch (RuntimeException e) {
            LOG.log(Level.INFO, "{0} could not leave its group: {1}", plan.application(), e.toString());
        }
        end(Set.copyOf(tasks.keySet()));
        context.globals().close();
        producer.close(Duration.ofSeconds(1));
    }

    /** Starts and ends tasks as the group decides. */
    private final class Assignment implements RebalanceListener {
        @Override
        public void onAssigned(Set<TopicPartition> partitions) {
            // tasks read their state themselves
            member.pause(partitions);
            Map<Integer, TaskRunner> added = numbers(partitions).stream()
                    .collect(Collectors.toMap(number -> number, number -> new TaskRunner(context, number, standbys)));
            context.client().metrics().count(Meter.STREAMS_MOVES, added.size());
            tasks.putAll(added);
            added.values().forEach(TaskRunner::start);
        }

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {
            Set<Integer> numbers = numbers(partitions);
            end(numbers);
            reportOffsets();
            context.reports().forget(numbers);
        }

        @Override
        public void onLost(Set<TopicPartition> partitions) {
            Set<Integer> numbers = numbers(partitions);
            end(numbers);
            context.reports().forget(numbers);
        }

        private static Set<Integer> numbers(Set<TopicPartition> partitions) {
            return partitions.stream().map(TopicPartition::partition).collect(Collectors.toUnmodifiableSet());
        }
    }

    /** Ends these tasks, all at the same time. */
    private void end(Set<Integer> numbers) {
        List<TaskRunner> ending =
                numbers.stream().map(tasks::get).filter(Objects::nonNull).toList();
        ending.forEach(TaskRunner::stop);
        try {
            for (TaskRunner runner : ending) {
                if (!runner.awaitEnd(TASK_STOP_TIMEOUT)) {
                    LOG.log(
                            Level.WARNING,
                            "A task did not end within {0}. It can commit nothing more.",
                            TASK_STOP_TIMEOUT);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // until now, their folders were in use
        tasks.keySet().removeAll(numbers);
    }

    /** Returns a view of the rows of all members, for one query. */
    public ClusterRows allRows() {
        return new ClusterRows(
                plan,
                context.client().admin().streams(),
                context.reports().watch(),
                context.layout().tasks());
    }

    /** Whether all tasks of this member have their rows and tables. */
    public boolean isReady() {
        return !tasks.isEmpty() && tasks.values().stream().allMatch(TaskRunner::isReady);
    }

    /** Why the application has stopped; null if it has not, or was closed. */
    public @Nullable TaskFailure failure() {
        return failure.get();
    }

    /** Waits until the member has left its group. */
    public void join() throws InterruptedException {
        ended.await();
    }

    public boolean hasEnded() {
        return ended.getCount() == 0;
    }

    /** Commits all tasks and leaves the group, so that other members can take them over at once. */
    @Override
    public void close() {
        isClosing = true;
        standbys.stop();
        member.wakeUp();
        boolean isInterrupted = false;
        while (!hasEnded()) {
            try {
                ended.await();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
