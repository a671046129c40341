package io.jofka.node.queues.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Meters;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ShardClient;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueAction;
import io.jofka.node.queues.machine.QueueRecord;
import io.jofka.node.queues.proto.Copied;
import io.jofka.node.queues.proto.Describe;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** This node's access to all queues of the cluster, and its part in coordinating them. Thread-safe. */
public final class QueueCoordination implements AutoCloseable {
    /** Long enough for a coordinator to fail and its successor to start. */
    public static final int RETRY_TIMEOUT_MS = 15_000;

    private static final System.Logger LOG = System.getLogger(QueueCoordination.class.getName());

    private final Platform platform;
    private final Executor threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("jofka-queue-", 0).factory());
    private final QueueCatalog catalog;
    private final QueueReader reader;
    private final ScanCalls scans;
    private final DeadLetters deadLetters;
    private final QueueMonitor monitor;
    private final RecordHolds holds;
    private final ScheduledRecords scheduled;
    private final ShardedTopic<Request, QueueRecord> shards;
    private final ShardRouter<Request> router;

    private volatile Function<String, Optional<PushStatus>> pushes = _ -> Optional.empty();

    /** Creates the topic of the shards. */
    public interface Shards {
        ShardedTopic<Request, QueueRecord> of(ShardKind<Request, QueueRecord> kind);
    }

    /** @param local reads the partitions that this node leads */
    public QueueCoordination(Platform platform, FetchService local, Shards topic, int maxOpenRecords) {
        this.platform = platform;
        this.catalog = new QueueCatalog(platform.images(), platform.metadata().configs());
        this.reader = new QueueReader(
                platform.partitions().fetch(),
                platform.partitions().offsets(),
                platform.images(),
                platform.clock(),
                partition -> platform.partitions()
                        .replicas()
                        .describeLeaders(List.of(partition))
                        .getFirst()
                        .map(led -> led.localStartOffset())
                        .orElse(Long.MAX_VALUE));
        this.scans = new ScanCalls(platform, local, threads);
        this.deadLetters = new DeadLetters(platform, catalog, reader);
        this.monitor = new QueueMonitor(platform.node());
        this.holds = new RecordHolds(platform, catalog, this::coordinator);
        holds.serve();
        this.scheduled = new ScheduledRecords(
                platform,
                Meters.counter(
                        platform.node().metrics(), "jofka.schedule.fired", "Records that schedules have produced"));
        QueueKind kind = new QueueKind(
                catalog,
                new NodeLimits(maxOpenRecords, platform.node().memory().account(MemoryBudget.Part.QUEUES)),
                this::execute);
        this.shards = topic.of(kind);
        this.router = shards.router(new ShardClient<>(platform.nodeId(), platform.net(), kind, this::askHere));
    }

    public void start() {
        router.start();
        platform.images().onChange((_, _) -> {
            monitor.retain(queue -> isCoordinatedHere(queue) && !catalog.isOnStandby(queue));
            holds.retain(this::isCoordinatedHere);
        });
        holds.start();
    }

    private void execute(QueueAction action, Consumer<Request> result) {
        Consumer<Request.Builder> report = request -> result.accept(request.build());
        switch (action) {
            case QueueAction.ScanLogs(String name, long queue, Scan scan) ->
                scans.scan(scan, found -> report.accept(newRequest(name, queue).setScanned(found)));
            case QueueAction.CopyDead(String name, long queue, List<Range> ranges) ->
                threads.execute(() -> report.accept(newRequest(name, queue).setCopied(copy(name, ranges))));
            case QueueAction.Confirm(String name, long queue, int records) ->
                report.accept(newRequest(name, queue).setConfirmed(records));
            case QueueAction.Fire(String name, long queue, Schedule due) ->
                threads.execute(() -> report.accept(newRequest(name, queue).setFired(scheduled.fire(name, due))));
            case QueueAction.Report(String name, Description counts, Hold hold) -> {
                if (isCoordinatedHere(name)) {
                    if (!catalog.isOnStandby(name)) {
                        monitor.report(name, withPush(name, counts, false));
                    }
                    holds.report(name, hold)
                            .filter(before -> before.getRevision() == hold.getRevision()
                                    && before.getFromCount() > 0
                                    && before.getFromCount() < hold.getFromCount()
                                    && catalog.settings(name).orderedByKey())
                            .ifPresent(_ -> monitor.reportMovedKeys(name));
                }
            }
        }
    }

    private static Request.Builder newRequest(String name, long queue) {
        return Request.newBuilder().setName(name).setQueue(queue);
    }

    /** Returns a result even after a bug, because the queue starts no further copy until it has one. */
    private Copied copy(String queue, List<Range> ranges) {
        try {
            return deadLetters.copy(queue, ranges);
        } catch (RuntimeException bug) {
            LOG.log(System.Logger.Level.ERROR, "Dead records of " + queue + " cannot be copied", bug);
            return Copied.newBuilder()
                    .setProblem("Copying to the dead-letter topic has failed; see the log.")
                    .build();
        }
    }

    private CompletableFuture<Outcome<?>> askHere(TopicPartition shard, Request request, int timeoutMs) {
        CompletableFuture<Outcome<?>> response = shards.localCoordinators().ask(shard, request, timeoutMs);
        boolean withAttempts = request.getDescribe().getAttempts();
        UnaryOperator<Reply> complete = reply -> reply.toBuilder()
                .setDescription(withPush(request.getName(), reply.getDescription(), withAttempts))
                .build();
        return request.hasDescribe()
                ? response.thenApply(outcome -> outcome.map(Reply.class::cast).map(complete))
                : response;
    }

    /** Adds what only the worker of a push knows. A push that is stopped or disabled blocks its queue. */
    private Description withPush(String queue, Description known, boolean withAttempts) {
        if (!known.hasPush()) {
            return known;
        }
        PushStatus.Builder push = pushes.apply(queue).map(PushStatus::toBuilder).orElseGet(PushStatus::newBuilder);
        (withAttempts ? push : push.clearAttempts()).mergeFrom(known.getPush());
        return known.toBuilder()
                .setPush(push)
                .setBlocked(known.getBlocked().isEmpty() ? push.getStopped() : known.getBlocked())
                .build();
    }

    /** Adds the state of the webhooks that this node calls to descriptions. */
    public void describePushes(Function<String, Optional<PushStatus>> statuses) {
        pushes = statuses;
    }

    /** Sends a request to the coordinator, and repeats it while that moves. The future never fails. */
    public CompletableFuture<Outcome<Reply>> askAsync(Request.Builder request) {
        return router.ask(request.build(), request.getExchange().getWaitMs() + RETRY_TIMEOUT_MS)
                .thenApply(outcome -> outcome.map(Reply.class::cast));
    }

    /** Waits for the reply, or throws a problem. Records that are locked too late for the caller are given back. */
    public Reply ask(Request.Builder request) {
        CompletableFuture<Outcome<Reply>> response = askAsync(request);
        try {
            return valueOrThrow(response.get());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            var _ = response.thenAccept(late -> giveBack(request, late));
            throw new ProblemException(Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a request to a coordinator must have an outcome", bug.getCause());
        }
    }

    private void giveBack(Request.Builder request, Outcome<Reply> late) {
        if (late instanceof Outcome.Ok<Reply>(Reply reply) && request.hasExchange() && reply.getRangesCount() > 0) {
            Undelivered all = new Undelivered(request.getExchange().getLockId());
            reply.getRangesList().forEach(range -> all.giveBack(range, range.getFirst()));
            var _ = askAsync(request.setExchange(all.exchange()));
        }
    }

    /** Runs work that blocks on another thread; a problem that it throws becomes a refusal. */
    public <T> CompletableFuture<Outcome<T>> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> attempt(work), threads);
    }

    public static <T> Outcome<T> attempt(Supplier<T> work) {
        try {
            return new Outcome.Ok<>(work.get());
        } catch (ProblemException rejection) {
            return Outcome.rejected(
                    rejection.problem().fault(),
                    rejection.problem().detail(),
                    rejection.problem().errors().stream()
                            .map(Problem.Pointer::pointer)
                            .findFirst()
                            .orElse(""));
        }
    }

    public Description describe(QueueRef queue) {
        return ask(queue.request().setDescribe(Describe.getDefaultInstance())).getDescription();
    }

    /** Asks all coordinators at once, and leaves out the queues that are deleted meanwhile. Blocks, and throws problems. */
    public <T> List<T> describeAll(List<QueueRef> all, BiFunction<QueueRef, Description, T> convert) {
        List<CompletableFuture<Outcome<Reply>>> asked = all.stream()
                .map(queue -> askAsync(queue.request().setDescribe(Describe.getDefaultInstance())))
                .toList();
        return IntStream.range(0, all.size())
                .filter(i -> !asked.get(i).join().isRejectedWith(Fault.UNKNOWN_QUEUE))
                .mapToObj(i -> convert.apply(
                        all.get(i), valueOrThrow(asked.get(i).join()).getDescription()))
                .toList();
    }

    /** Asks the leader how many records a partition has beyond the end that the coordinator knows. May block. */
    public long countBeyondKnownEnd(PartitionProgress progress, boolean readCommitted) {
        TopicPartition partition = Ids.of(progress.getPartition());
        return platform.leader(partition) >= 0
                        && platform.partitions().offsets().offsets(partition, -1)
                                instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets now)
                ? OffsetGaps.used(
                        platform.images().current(),
                        partition,
                        progress.getEnd(),
                        readCommitted ? now.lastStableOffset() : now.highWatermark())
                : 0;
    }

    /** Creates the topic of the shards, on first use. Throws a problem if it cannot. */
    void prepare(String queue) {
        if (shards.locate(queue, RETRY_TIMEOUT_MS).join()
                instanceof ShardLocation.Nowhere(Fault fault, String detail)) {
            throw new ProblemException(fault, detail);
        }
    }

    /** -1 if it has none at the moment. */
    public int coordinator(String queue) {
        return shards.coordinator(queue);
    }

    /** Whether the queue exists and this node coordinates it. */
    public boolean isCoordinatedHere(String queue) {
        return coordinator(queue) == platform.nodeId() && catalog.known(queue).isPresent();
    }

    /** Never 0, which stands for no lock. */
    public long newLockId() {
        return platform.node().random().nextLong() | 1;
    }

    public QueueCatalog catalog() {
        return catalog;
    }

    public RecordHolds holds() {
        return holds;
    }

    public QueueReader reader() {
        return reader;
    }

    public DeadLetters deadLetters() {
        return deadLetters;
    }

    @Override
    public void close() {
        holds.close();
        shards.close();
    }
}
