package io.jofka.node.proxy.consume;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The consumer instances of this node. Thread-safe.
 *
 * <p>An <em>instance</em> is a member of a group that the node keeps for a client between its requests. Each has a virtual thread,
 * which sends its heartbeats and ends it when it is idle. That thread races with requests:
 * <ol>
 *   <li>A request finds the instance, and waits for its lock.
 *   <li>The thread has the lock, finds the instance idle, and removes it.
 *   <li>The request gets the lock. It would join the group again with a member that nobody ends, so it first checks
 *       {@link ConsumerInstance#isRemoved}.
 * </ol>
 */
public final class ConsumerInstances implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ConsumerInstances.class.getName());
    private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Longer than any read. */
    private static final long LOCK_WAIT_MS = ReadOptions.MAX_WAIT_MS + 10_000L;
    /** Estimates for an instance with its thread, and for each of its partitions and topic names. */
    private static final int INSTANCE_BYTES = 4 << 10;

    private static final int ITEM_BYTES = 300;
    private static final int HEAP_DIVISOR = 20;

    private final Map<ConsumerInstance.Key, ConsumerInstance> instances = new ConcurrentHashMap<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Clock clock;
    private final long timeoutNanos;
    private final AdmissionLimit count;
    private final AdmissionLimit memory;
    private volatile boolean isClosed;

    public ConsumerInstances(NodeContext node, int max, long timeoutMs) {
        this.clock = node.clock();
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        long maxBytes = node.memory().heapBytes() / HEAP_DIVISOR;
        this.count = limit(max, "consumer instances, which jofka.proxy.max-consumers sets");
        this.memory = limit(maxBytes, "bytes for consumer instances")
                .chargedTo(node.memory().account(MemoryBudget.Part.REST_REQUESTS));
        Gauge.builder("jofka.proxy.consumers", count, AdmissionLimit::used)
                .description("Consumer instances of the REST Proxy API")
                .register(node.metrics());
    }

    private static AdmissionLimit limit(long max, String what) {
        return new AdmissionLimit(
                max,
                Fault.TOO_MANY_REQUESTS,
                "The node has reached its limit of " + max + " " + what + ". Delete those that are no longer used.");
    }

    /** Throws a problem if the name is in use, or the node has no room. */
    void add(ConsumerInstance instance) {
        requireMemory();
        count.acquire(1);
        instance.lock.lock();
        try {
            if (instances.putIfAbsent(instance.key, instance) != null) {
                count.release(1);
                throw ProxyError.NAME_IN_USE.of("Group '" + instance.key.group() + "' already has a consumer instance '"
                        + instance.key.name() + "' on this node.");
            }
            used(instance);
        } finally {
            instance.lock.unlock();
        }
        Thread.ofVirtual().name("jofka-proxy-consumer").start(() -> watch(instance));
    }

    /** Call before an instance grows. Its new size is counted after the request. */
    void requireMemory() {
        memory.acquire(0);
    }

    /** Serves a request of the current caller, after earlier ones of the same instance. */
    void use(ConsumerInstance.Key key, Consumer<ConsumerInstance> request) {
        ConsumerInstance instance = find(key);
        try {
            if (!instance.lock.tryLock(LOCK_WAIT_MS, TimeUnit.MILLISECONDS)) {
                throw new ProblemException(
                        Fault.TOO_MANY_REQUESTS, "The consumer instance is busy with other requests.");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.of(Fault.SHUTTING_DOWN));
        }
        try {
            if (instance.isRemoved) {
                throw unknown(key);
            }
            request.accept(instance);
        } finally {
            used(instance);
            instance.lock.unlock();
        }
    }

    /** Throws a problem unless the instance exists and belongs to the current caller. */
    ConsumerInstance find(ConsumerInstance.Key key) {
        ConsumerInstance instance = instances.get(key);
        if (instance == null) {
            throw unknown(key);
        }
        if (!instance.owner.equals(currentOwner())) {
            throw new ProblemException(Fault.FORBIDDEN, "The consumer instance belongs to another user.");
        }
        return instance;
    }

    static String currentOwner() {
        return CallerAccess.current().caller().login().principal().toString();
    }

    private static ProblemException unknown(ConsumerInstance.Key key) {
        return ProxyError.UNKNOWN_INSTANCE.of(
                "Consumer instance '" + Parameters.abbreviate(key.name())
                        + "' not found. It may have expired, its node may have restarted, or the request did not go to its base_uri.");
    }

    private void used(ConsumerInstance instance) {
        instance.lastUsedNanos = clock.nanos();
        charge(instance);
    }

    private void charge(ConsumerInstance instance) {
        long bytes = instance.isRemoved ? 0 : INSTANCE_BYTES + (long) ITEM_BYTES * instance.member.size();
        memory.forceAcquire(bytes - instance.chargedBytes);
        instance.chargedBytes = bytes;
    }

    /** Call with its lock, after it has left its group, so that a successor with its name is not removed from the group. */
    void remove(ConsumerInstance instance) {
        instance.isRemoved = true;
        instances.remove(instance.key);
        count.release(1);
        charge(instance);
    }

    private void watch(ConsumerInstance instance) {
        threads.add(Thread.currentThread());
        while (!instance.isRemoved) {
            LockSupport.parkNanos(HEARTBEAT_NANOS);
            // a read that holds the lock sends heartbeats itself
            if (instance.lock.tryLock()) {
                try {
                    keepOrEnd(instance);
                } catch (ProblemException rejection) {
                    // the next request of the client meets the same problem, or joins again
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "{0} did not reach its group: {1}",
                            instance.key,
                            rejection.getMessage());
                } catch (RuntimeException bug) {
                    LOG.log(System.Logger.Level.ERROR, "The heartbeat of " + instance.key + " failed", bug);
                } finally {
                    instance.lock.unlock();
                }
            }
        }
        threads.remove(Thread.currentThread());
    }

    private void keepOrEnd(ConsumerInstance instance) {
        if (instance.isRemoved) {
            return;
        }
        if (!isClosed && clock.nanos() - instance.lastUsedNanos < timeoutNanos) {
            instance.member.heartbeat();
            charge(instance);
            return;
        }
        try {
            instance.member.close();
        } finally {
            remove(instance);
        }
    }

    /** Lets the instances commit and leave their groups, so that others get their partitions at once. Waits only briefly for that. */
    @Override
    public void close() {
        isClosed = true;
        threads.forEach(LockSupport::unpark);
        long deadline = clock.nanos() + CLOSE_NANOS;
        try {
            for (Thread thread : threads) {
                var _ = thread.join(Duration.ofNanos(deadline - clock.nanos()));
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
