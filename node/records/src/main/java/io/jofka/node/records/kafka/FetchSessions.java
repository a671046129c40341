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
    static final int FEWEST_PARTITIONS = 20;

    private static final int MAX_NAME_LENGTH = 249;
    private static final int BEGIN = 0;
    private static final int END = -1;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final int maxPartitions;
    private final Clock clock;
    private final RandomSource random;
    private final Map<Integer, Held> sessions = new HashMap<>();
    private int taken;

    /** A session, the number of partitions it counts for, and the time of its last use. */
    private record Held(FetchSession session, int partitions, long usedNanos) {}

    /** What a request fetches. */
    sealed interface Asked {
        record Refused(Errors error) implements Asked {}

        /** All partitions in the request. {@code opens} requests a session. */
        record Everything(List<FetchTopic> topics, boolean opens) implements Asked {}

        record Incremental(FetchSession session, List<FetchTopic> topics) implements Asked {}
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

    Asked ask(FetchRequestData request, boolean byId) {
        int epoch = request.sessionEpoch();
        if (epoch == BEGIN || epoch == END) {
            remove(request.sessionId());
            return new Asked.Everything(request.topics(), epoch == BEGIN);
        }
        FetchSession session = find(request.sessionId());
        if (session == null || !isCacheable(request.topics())) {
            remove(request.sessionId());
            return new Asked.Refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.byId != byId) {
            return new Asked.Refused(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        if (!session.update(request)) {
            return new Asked.Refused(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.size() == 0) {
            remove(session.id);
            return new Asked.Everything(List.of(), false);
        }
        return hold(session)
                ? new Asked.Incremental(session, session.topics())
                : new Asked.Refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    /** Opens a session for the partitions in the response if the client requested one and there is room. */
    void answer(Asked.Everything asked, boolean byId, FetchResponseData response) {
        int partitions = asked.topics().stream()
                .mapToInt(topic -> topic.partitions().size())
                .sum();
        if (asked.opens() && partitions >= FEWEST_PARTITIONS && isCacheable(asked.topics())) {
            open(asked.topics(), byId, response);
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
        session.want(topics);
        if (find(session.id) == null && hold(session)) {
            session.updateResponse(response, true);
        }
    }

    private synchronized @Nullable FetchSession find(int id) {
        Held held = sessions.get(id);
        return held == null ? null : held.session();
    }

    private synchronized void remove(int id) {
        Held held = sessions.remove(id);
        taken -= held == null ? 0 : held.partitions();
    }

    /**
     * Stores the session with its current size, evicting idle ones if necessary. Removes it and returns false if there
     * is no room.
     */
    private synchronized boolean hold(FetchSession session) {
        long now = clock.nanos();
        int size = session.size();
        remove(session.id);
        if (taken + size > maxPartitions) {
            List<Held> idle = sessions.values().stream()
                    .filter(held -> now - held.usedNanos() > IDLE_NANOS)
                    .toList();
            idle.forEach(held -> remove(held.session().id));
        }
        if (taken + size > maxPartitions) {
            return false;
        }
        sessions.put(session.id, new Held(session, size, now));
        taken += size;
        return true;
    }
}
