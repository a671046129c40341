package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.CloseActions;
import io.jofka.sdk.listen.Dispatcher;
import io.jofka.sdk.listen.PartitionLanes;
import io.jofka.sdk.listen.Turn;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Threads;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A listener. One thread polls and commits, so that no handler keeps it from its group; others run the {@link TurnRunner}. */
final class GroupListener<K, V> implements Listener {
    private static final Logger LOG = System.getLogger(Listener.class.getName());
    /** How often handled records are committed and handlers are checked. */
    private static final Duration TICK = Duration.ofMillis(200);

    private static final Duration REJECTED_PAUSE = Duration.ofSeconds(1);
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(10);

    private final ClientContext context;
    private final ListenerSettings settings;
    private final Dispatcher dispatcher;
    private final RecordConsumer<K, V> consumer;
    private final @Nullable DeadLetters deadLetters;
    private final TopicWatch topics;
    private final RateLimitedLog warnings = new RateLimitedLog();
    private final List<Thread> threads = new ArrayList<>();
    private final Completion completion = new Completion();
    private final Runnable onClientClose = this::abort;
    private final Map<PartitionName, Long> committed = new ConcurrentHashMap<>();

    /** Why a partition waits although no handler has failed. */
    private final Map<PartitionName, String> blocked = new ConcurrentHashMap<>();

    /** This and all fields below belong to the thread that polls. */
    private final Set<PartitionName> paused = new HashSet<>();

    private CompletableFuture<?> commit = CompletableFuture.completedFuture(null);

    private boolean arePositionsSafe = true;

    GroupListener(
            ClientContext context,
            ConsumerConfig config,
            ListenerSettings settings,
            Serde<K> keys,
            Serde<V> values,
            Handler<K, V> handler) {
        this.context = context;
        this.settings = settings;
        this.dispatcher = new Dispatcher(settings.concurrency(), this::wakeUp);
        this.consumer = new RecordConsumer<>(
                context, config, config.polling().withoutAutoCommit(), keys, values, dispatcher::firstUnhandled);
        this.deadLetters = settings.deadLetterTopic()
                .map(topic -> new DeadLetters(context, settings.group(), topic))
                .orElse(null);
        this.topics = new TopicWatch(
                context.nodes(),
                settings.group(),
                Stream.concat(settings.topics().stream(), settings.deadLetterTopic().stream())
                        .toList());
        TurnRunner<K, V> runner = new TurnRunner<>(
                context, settings, dispatcher, consumer.reader(), handler, deadLetters, blocked, this::fail);
        Thread polling = Threads.platform("jofka-listener-" + settings.group(), this::run);
        // a program that has started a listener goes on running
        polling.setDaemon(false);
        threads.add(polling);
        for (int i = 1; i <= settings.concurrency(); i++) {
            threads.add(Threads.platform("jofka-handler-" + settings.group() + "-" + i, runner::run));
        }
    }

    void start() {
        if (context.nodes().isClosed()) {
            throw new IllegalStateException("The client is closed.");
        }
        if (settings.pattern().isEmpty()) {
            consumer.subscribe(settings.topics(), new Rebalances());
        } else {
            consumer.subscribeMatching(settings.pattern(), new Rebalances());
        }
        context.nodes().closeActions().add(CloseActions.Stage.HANDLERS, onClientClose);
        threads.forEach(Thread::start);
    }

    private void wakeUp() {
        consumer.wakeUp();
    }

    private void run() {
        try (consumer) {
            try {
                poll();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            if (deadLetters != null) {
                deadLetters.close();
            }
            context.nodes().closeActions().remove(onClientClose);
            completion.end();
        }
    }

    private void poll() {
        long tickNanos = System.nanoTime();
        while (!dispatcher.isClosed()) {
            List<FetchedRecord> records = nextRecords();
            // if this fails, the positions have passed records that no lane knows
            arePositionsSafe = false;
            apply(dispatcher.add(records));
            arePositionsSafe = true;
            if (System.nanoTime() - tickNanos >= TICK.toNanos()) {
                tickNanos = System.nanoTime();
                for (Turn overdue : dispatcher.supervise(settings.maxHandlerTime())) {
                    LOG.log(
                            Level.WARNING,
                            "A handler of " + overdue.partition() + " takes longer than " + settings.maxHandlerTime()
                                    + ", and is interrupted.");
                }
                commitHandled();
                topics.checkIfDue();
            }
        }
    }

    /** A pattern may match the dead-letter topic, whose records would be copied to it without end. */
    private List<FetchedRecord> nextRecords() {
        try {
            List<FetchedRecord> records = consumer.pollStored(TICK);
            return deadLetters == null || settings.pattern().isEmpty()
                    ? records
                    : records.stream()
                            .filter(record -> !record.partition().topic().equals(deadLetters.topic()))
                            .toList();
        } catch (JofkaException e) {
            if (!(e instanceof ProblemException problem && problem.is(Fault.UNAUTHENTICATED))
                    && context.nodes().outage().isEmpty()) {
                throw e;
            }

            warnings.warn("Group '" + settings.group() + "' cannot be joined; retrying.  " + e.getMessage());
            LockSupport.parkNanos(REJECTED_PAUSE.toNanos());
            return List.of();
        }
    }

    private void apply(PartitionLanes.Flow flow) {
        if (!flow.paused().equals(paused)) {
            consumer.fetcher().pause(flow.paused(), true);
            paused.removeAll(flow.paused());
            consumer.fetcher().pause(paused, false);
            paused.clear();
            paused.addAll(flow.paused());
        }
        if (!flow.seeks().isEmpty()) {
            consumer.poller().seek(flow.seeks());
        }
    }

    private void commitHandled() {
        if (commit.isDone()) {
            Map<PartitionName, Long> offsets =
                    dispatcher.handled(consumer.fetcher().positions());
            offsets.entrySet().removeAll(committed.entrySet());
            if (!offsets.isEmpty()) {
                commit = consumer.poller()
                        .commitAsync(offsets)
                        .thenRun(() -> committed.putAll(offsets))
                        .exceptionally(consumer.poller()::logFailure);
            }
        }
    }

    private final class Rebalances implements RebalanceListener {
        @Override
        public void onAssigned(Set<TopicPartition> partitions) {
            Set<PartitionName> names = names(partitions);
            committed.keySet().removeAll(names);
            dispatcher.assign(names);
        }

        @Override
        public void onRevoked(Set<TopicPartition> partitions) {
            consumer.poller().tryCommit(release(names(partitions), settings.stopTimeout()));
        }

        @Override
        public void onLost(Set<TopicPartition> partitions) {
            release(names(partitions), Duration.ZERO);
        }

        private Map<PartitionName, Long> release(Set<PartitionName> names, Duration timeout) {
            Map<PartitionName, Long> positions = consumer.fetcher().positions();
            positions.keySet().retainAll(arePositionsSafe ? names : Set.of());
            paused.removeAll(names);
            Map<PartitionName, Long> offsets = dispatcher.release(names, positions, timeout);
            blocked.keySet().removeAll(names);
            if (dispatcher.isRunning(names)) {
                LOG.log(
                        Level.WARNING,
                        "A handler of group '" + settings.group()
                                + "' ignores its interrupt, and may overlap the next owner of its partition.");
            }
            return offsets;
        }

        private static Set<PartitionName> names(Set<TopicPartition> partitions) {
            return partitions.stream().map(TopicPartition::name).collect(Collectors.toSet());
        }
    }

    private void fail(Throwable why) {
        boolean isFirst = completion.fail(why);
        stop(false);
        if (isFirst) {
            LOG.log(Level.ERROR, "The listener of group '" + settings.group() + "' stops: " + why, why);
        }
    }

    private void stop(boolean aborts) {
        dispatcher.close(aborts);
        wakeUp();
    }

    @Override
    public boolean isRunning() {
        return !dispatcher.isClosed();
    }

    @Override
    public Optional<String> problem() {
        return isRunning()
                ? context.nodes()
                        .outage()
                        .or(topics::problem)
                        .or(consumer.fetcher()::problem)
                        .or(() -> blocked.values().stream().findAny())
                : Optional.of(completion.reason());
    }

    @Override
    public boolean await(Duration longest) throws InterruptedException {
        return completion.await(longest);
    }

    @Override
    public void close() {
        stop(false);
        if (!threads.contains(Thread.currentThread())) {
            completion.awaitOr(this::abort);
        }
    }

    private void abort() {
        stop(true);
        if (!completion.hasEndedWithin(ABORT_TIMEOUT)) {
            LOG.log(Level.WARNING, "The listener of group '" + settings.group() + "' has not stopped in time.");
        }
    }
}
