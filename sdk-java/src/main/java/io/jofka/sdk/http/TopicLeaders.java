package io.jofka.sdk.http;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Partition;
import io.jofka.api.model.PartitionPage;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Caches the partition leaders of the topics in use. Only the first lookup of a topic must succeed; later ones run in the
 * background. Thread-safe.
 */
public final class TopicLeaders {
    /** Maximum age of an entry. Until then, nodes forward requests for leaders that have moved without a failure. */
    private static final long AGE_NANOS = Duration.ofSeconds(10).toNanos();

    /** How long a producer that was idle waits for the current number of partitions. */
    private static final long REFRESH_WAIT_MS = 10_000;
    /**
     * Minimum age of an entry before it is looked up again, so that many failures at the same time cause one lookup.
     */
    private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

    private final Nodes nodes;
    private final Map<String, Entry> topics = new ConcurrentHashMap<>();

    /** Each completes with its lookup, or when that is no longer worth waiting for. */
    private final Map<String, CompletableFuture<Boolean>> lookingUp = new ConcurrentHashMap<>();

    private final LongSupplier nanos;

    public TopicLeaders(Nodes nodes) {
        this(nodes, System::nanoTime);
    }

    TopicLeaders(Nodes nodes, LongSupplier nanos) {
        this.nodes = nodes;
        this.nanos = nanos;
    }

    private record Entry(PartitionLeaders leaders, long atNanos) {}

    /**
     * Returns the last known leaders.
     *
     * @throws JofkaException if the topic is not cached and the lookup fails
     */
    public PartitionLeaders of(String topic) {
        Entry entry = topics.get(topic);
        if (entry == null) {
            return lookUp(topic).leaders();
        }
        if (nanos.getAsLong() - entry.atNanos() > AGE_NANOS) {
            lookUpInBackground(topic);
        }
        return entry.leaders();
    }

    /** Like {@link #of}, but waits for the lookup of an entry that has not been used for long, unless no node responds. */
    public PartitionLeaders recent(String topic) {
        Entry entry = topics.get(topic);
        long age = entry == null ? 0 : nanos.getAsLong() - entry.atNanos();
        if (entry != null && age <= AGE_NANOS) {
            return entry.leaders();
        }
        if (age > 2 * AGE_NANOS && nodes.outage().isEmpty()) {
            lookUpInBackground(topic);
            Optional.ofNullable(lookingUp.get(topic)).ifPresent(CompletableFuture::join);
        }
        return of(topic);
    }

    /** Whether {@link #of} returns without a request. */
    public boolean isKnown(String topic) {
        return topics.containsKey(topic);
    }

    /** Like {@link #of}, but looks the topic up again if the partition may have been added since. */
    public PartitionLeaders withPartition(String topic, int partition) {
        PartitionLeaders known = of(topic);
        return partition < known.partitions() ? known : lookUp(topic).leaders();
    }

    /** Returns the last known leaders without blocking. If there are none, a lookup starts in the background. */
    public Optional<PartitionLeaders> getCached(String topic) {
        Entry entry = topics.get(topic);
        if (entry == null || nanos.getAsLong() - entry.atNanos() > AGE_NANOS) {
            lookUpInBackground(topic);
        }
        return entry == null ? Optional.empty() : Optional.of(entry.leaders());
    }

    /** Reports that the cached leaders may be outdated, which starts a lookup in the background. */
    public void requestRefresh(String topic) {
        Entry entry = topics.get(topic);
        if (entry == null || nanos.getAsLong() - entry.atNanos() > FRESH_NANOS) {
            lookUpInBackground(topic);
        }
    }

    private void lookUpInBackground(String topic) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        if (lookingUp.putIfAbsent(topic, done) == null) {
            CompletableFuture.delayedExecutor(REFRESH_WAIT_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> done.complete(false));
            Threads.virtualExecutor("jofka-topics").execute(() -> {
                try {
                    lookUp(topic);
                } catch (ProblemException e) {
                    if (e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)) {
                        topics.remove(topic);
                    }
                } catch (JofkaException | IllegalStateException e) {
                    // keep the cached leaders; the next call of suspect tries again, unless the client is closed
                } finally {
                    lookingUp.remove(topic);
                    done.complete(true);
                }
            });
        }
    }

    private Entry lookUp(String topic) {
        nodes.discoverNodes();
        Entry entry = new Entry(new PartitionLeaders(topic, leaders(topic)), nanos.getAsLong());
        topics.put(topic, entry);
        return entry;
    }

    private int[] leaders(String topic) {
        List<Integer> leaders = new ArrayList<>();
        String address = "/api/v1/topics/" + HttpRequest.encoded(topic) + "/partitions?offsets=false&limit=1000";
        String token = "";
        do {
            String page = token.isEmpty() ? address : address + "&pageToken=" + HttpRequest.encoded(token);
            PartitionPage response = nodes.call(HttpRequest.get(page)).as(PartitionPage.class);
            for (Partition partition : response.items()) {
                Integer leader = partition.leader();
                leaders.add(leader == null ? PartitionLeaders.NONE : leader);
            }
            String next = response.nextPageToken();
            token = next == null ? "" : next;
        } while (!token.isEmpty());
        return leaders.stream().mapToInt(Integer::intValue).toArray();
    }
}
