package io.jofka.node.records.kafka;

import io.jofka.node.common.Clock;
import io.jofka.node.common.RandomSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions of this node. Consumers of many partitions send only changes and receive only changes. Consumers
 * of few partitions would not benefit and get no session. A lost session is harmless: the consumer sends all its
 * partitions again. Thread-safe.
 */
final class FetchSessions {
    /** Fewer partitions fit into one or two packets. */
    static final int MIN_PARTITIONS = 20;

    private static final int MAX_NAME_LENGTH = 249;
    private static final int INITIAL_EPOCH = 0;
    private static final int FINAL_EPOCH = -1;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final int maxPartitions;
    private final Clock clock;
    private final RandomSource random;
    private final Map<Integer, CacheEntry> sessions = new HashMap<>();
    private int cachedPartitions;

    /** A session, the number of partitions it counts for, and the time of its last use. */
    private record CacheEntry(FetchSession session, int partitions, long usedNanos) {}

    /** What a request fetches. */
    sealed interface FetchContext {
        record Rejected(Errors error) implements FetchContext {}

        /** All partitions in the request. {@code opensSession} requests a session. */
        record Full(List<FetchTopic> topics, boolean opensSession) implements FetchContext {}

        record Incremental(FetchSession session, List<FetchTopic> topics) implements FetchContext {}
    }

    /** @param maxPartitions maximum number of partitions in all sessions together; each takes about 250 bytes */
    FetchSessions(int maxPartitions, Clock clock, RandomSource random) {
        this.maxPartitions = maxPartitions;
        this.clock = clock;
        this.random = random;
    }

    /** The number of partitions that fit into this memory, at 256 bytes each. */
    static int maxPartitions(long bytes) {
        return Math.clamp(bytes / 256, 10_000, 1_000_000);
    }

    FetchContext newContext(FetchRequestData request, boolean byId) {
        int epoch = request.sessionEpoch();
        if (epoch == INITIAL_EPOCH || epoch == FINAL_EPOCH) {
            remove(request.sessionId());
            return new FetchContext.Full(request.topics(), epoch == INITIAL_EPOCH);
        }
        FetchSession session = find(request.sessionId());
        if (session == null || !isCacheable(request.topics())) {
            remove(request.sessionId());
            return new FetchContext.Rejected(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.byId != byId) {
            return new FetchContext.Rejected(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        if (!session.update(request)) {
            return new FetchContext.Rejected(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.size() == 0) {
            remove(session.id);
            return new FetchContext.Full(List.of(), false);
        }
        return tryCache(session)
                ? new FetchContext.Incremental(session, session.topics())
                : new FetchContext.Rejected(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    /** Opens a session for the partitions in the response if the client requested one and there is room. */
    void maybeOpenSession(FetchContext.Full context, boolean byId, FetchResponseData response) {
        int partitions = context.topics().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        if (context.opensSession() && partitions >= MIN_PARTITIONS && isCacheable(context.topics())) {
            open(context.topics(), byId, response);
        }
    }

    /**
     * Rejects topic names of excessive length: names in requests may be of any length, and the topics need not exist.
     */
    private static boolean isCacheable(List<FetchTopic> topics) {
        return topics.stream().allMatch(topic -> topic.topic().length() <= MAX_NAME_LENGTH);
    }

    private void open(List<FetchTopic> topics, boolean byId, FetchResponseData response) {
        FetchSession session = new FetchSession(1 + random.nextInt(Integer.MAX_VALUE - 1), byId);
        session.putPartitions(topics);
        if (find(session.id) == null && tryCache(session)) {
            session.updateResponse(response, true);
        }
    }

    private synchronized @Nullable FetchSession find(int id) {
        CacheEntry entry = sessions.get(id);
        return entry == null ? null : entry.session();
    }

    private synchronized void remove(int id) {
        CacheEntry entry = sessions.remove(id);
        cachedPartitions -= entry == null ? 0 : entry.partitions();
    }

    /**
     * Stores the session with its current size, evicting idle ones if necessary. Removes it and returns false if there
     * is no room.
     */
    private synchronized boolean tryCache(FetchSession session) {
        long now = clock.nanos();
        int size = session.size();
        remove(session.id);
        if (cachedPartitions + size > maxPartitions) {
            List<CacheEntry> idle = sessions.values().stream()
                    .filter(entry -> now - entry.usedNanos() > IDLE_NANOS)
                    .toList();
            idle.forEach(entry -> remove(entry.session().id));
        }
        if (cachedPartitions + size > maxPartitions) {
            return false;
        }
        sessions.put(session.id, new CacheEntry(session, size, now));
        cachedPartitions += size;
        return true;
    }
}
