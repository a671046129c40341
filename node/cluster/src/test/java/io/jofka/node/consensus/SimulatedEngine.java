package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import java.lang.reflect.Constructor;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.serialization.RecordSerde;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * One run of the Raft engine without threads and without chance of its own: {@link RaftReplica} as in production, over a
 * client whose queue, timers and random numbers are the simulation's. One thread.
 */
final class SimulatedEngine {
    /** The engine writes each line before it asks whether somebody reads it. */
    private static final LogContext SILENT = new LogContext() {
        @Override
        public Logger logger(Class<?> type) {
            return NOPLogger.NOP_LOGGER;
        }
    };

    /**
     * Maximum pause before the next poll of an engine that wants to be polled immediately. Must be less than the engine's
     * retry backoff of 20 ms: in that time an observer looks for a new leader, if the known one does not respond.
     */
    private static final long MAX_HURRY_MS = 10;

    private static final Constructor<?> CLIENT = clientConstructor();

    private final Timeline timeline;
    private final Runnable wake;
    private final Inbox inbox = new Inbox();
    private int hurry;
    private final Metrics metrics = new Metrics();
    /** As the engine's public constructor has it. */
    private static final int FETCH_WAIT_MS = 500;

    final RaftReplica replica;

    /** The durable state of a voter. */
    record Stored(ReplicaIdentity identity, RaftLog log, QuorumStateStore vote) {}

    /** @param wake called when the engine wants to be polled immediately */
    SimulatedEngine(
            RaftConfig config,
            Stored stored,
            Timeline timeline,
            Clock clock,
            Network net,
            RaftClient.Listener<byte[]> listener,
            Runnable wake) {
        this.timeline = timeline;
        this.wake = wake;
        Time time = new EngineTime(clock);
        replica = new RaftReplica(
                config,
                stored.identity(),
                stored.log(),
                time,
                net,
                new ElectionObserver(config.nodeId(), (_, _, _) -> {}),
                channel -> client(config, stored, time, channel));
        replica.initialize(stored.vote(), metrics);
        replica.client().register(listener);
    }

    @SuppressWarnings("unchecked") // the constructor is that of the class
    private KafkaRaftClient<byte[]> client(RaftConfig config, Stored stored, Time time, NetworkChannel channel) {
        // small answers, so that followers stop anywhere
        QuorumConfig values = RaftEngine.quorum(
                config,
                Map.of(
                        "controller.quorum.fetch.max.bytes",
                        400,
                        "controller.quorum.fetch.snapshot.max.bytes",
                        300,
                        "controller.quorum.request.timeout.ms",
                        2 * config.electionMs()));
        try {
            return (KafkaRaftClient<byte[]>) CLIENT.newInstance(
                    OptionalInt.of(config.nodeId()),
                    RaftEngine.uuid(stored.identity().directoryId()),
                    new ByteSerde(),
                    channel,
                    inbox,
                    stored.log(),
                    new SmallBuffers(),
                    time,
                    (ExpirationService) new Expiry(),
                    FETCH_WAIT_MS,
                    config.isVoter(),
                    config.clusterId(),
                    VoterDirectory.bootstrap(config),
                    VoterDirectory.endpoints(config.nodeId()),
                    VoterDirectory.versions(),
                    SILENT,
                    new Random(timeline.random.nextLong()),
                    values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the engine cannot be made", e);
        }
    }

    /** The engine's constructor for tests of its own: the public one has a blocking queue and an unknown seed. */
    private static Constructor<?> clientConstructor() {
        try {
            Constructor<?> found = KafkaRaftClient.class.getDeclaredConstructor(
                    OptionalInt.class,
                    Uuid.class,
                    RecordSerde.class,
                    NetworkChannel.class,
                    RaftMessageQueue.class,
                    RaftLog.class,
                    MemoryPool.class,
                    Time.class,
                    ExpirationService.class,
                    int.class,
                    boolean.class,
                    String.class,
                    Collection.class,
                    Endpoints.class,
                    SupportedVersionRange.class,
                    LogContext.class,
                    Random.class,
                    QuorumConfig.class);
            found.setAccessible(true);
            return found;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("the engine has changed", e);
        }
    }

    /** Lets the engine do one step; answers in how many milliseconds it wants the next. */
    long poll() {
        inbox.waitMs = 0;
        replica.client().poll();
        if (!inbox.messages.isEmpty() || inbox.woken) {
            return 0;
        }
        // an observer without a leader asks to be polled at once, again and again
        hurry = inbox.waitMs > 0 ? 0 : hurry + 1;
        return Math.max(Math.min(hurry, MAX_HURRY_MS), inbox.waitMs);
    }

    /** The voters that the engine goes by. */
    VoterSet voters() {
        return EngineVoters.of(replica.client());
    }

    /** Ends the run as a process does that ends in order. */
    void close() {
        replica.client().close();
        metrics.close();
    }

    private record Message(RaftMessage message, CompletableFuture<RaftMessage> future)
            implements RaftMessageQueue.QueueEntry {}

    private final class Inbox implements RaftMessageQueue {
        private final ArrayDeque<Message> messages = new ArrayDeque<>();
        private boolean woken;
        private long waitMs;

        @Override
        public Optional<QueueEntry> poll(long timeoutMs) {
            waitMs = timeoutMs;
            Message next = messages.poll();
            // as the real thread does, ask for the next part at once: a slow transfer would not end within a term
            woken = next != null && next.message().data() instanceof FetchSnapshotResponseData;
            return Optional.ofNullable(next);
        }

        @Override
        public CompletionStage<RaftMessage> add(RaftMessage message) {
            Message entry = new Message(message, new CompletableFuture<>());
            messages.add(entry);
            wake.run();
            return entry.future;
        }

        @Override
        public boolean isEmpty() {
            return messages.isEmpty();
        }

        @Override
        public void wakeup() {
            woken = true;
            wake.run();
        }
    }

    private final class Expiry implements ExpirationService {
        private static final long NEVER_MS = 3_600_000;

        @Override
        public <T> CompletableFuture<T> failAfter(long ms) {
            CompletableFuture<T> future = new CompletableFuture<>();
            if (ms < NEVER_MS) {
                timeline.after(ms, () -> future.completeExceptionally(new TimeoutException("too late")));
            }
            return future;
        }
    }

    /** The engine always asks for 8 MiB. */
    private static final class SmallBuffers implements MemoryPool {
        private static final int SIZE = 2_048;

        @Override
        public ByteBuffer tryAllocate(int size) {
            return ByteBuffer.allocate(SIZE);
        }

        @Override
        public void release(ByteBuffer buffer) {
            // garbage
        }

        @Override
        public long size() {
            return SIZE;
        }

        @Override
        public long availableMemory() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isOutOfMemory() {
            return false;
        }
    }
}
