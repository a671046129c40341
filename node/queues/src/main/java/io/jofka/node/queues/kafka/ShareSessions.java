package io.jofka.node.queues.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.kafka.ClientConnection;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Exchange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** The share sessions of this node. When one ends, the records that were locked through it are released. Thread-safe. */
final class ShareSessions {
    static final int OPEN = 0;
    static final int CLOSE = -1;

    private static final int MAX_SESSIONS = 10_000;
    private static final int MAX_PARTITIONS = 500_000;

    record Key(String group, String member) {}

    /** @param epoch that the next request must have */
    private record Session(int epoch, Set<TopicPartition> partitions, ClientConnection connection) {}

    /**
     * What a request may do.
     *
     * @param partitions all of the session
     * @param added those that it did not have before
     * @param isNew whether there was no session before
     */
    record Step(Errors error, Set<TopicPartition> partitions, Set<TopicPartition> added, boolean isNew) {
        static Step rejected(Errors error) {
            return new Step(error, Set.of(), Set.of(), false);
        }
    }

    private final int nodeId;
    private final QueueCoordination queues;

    @GuardedBy("this")
    private final Map<Key, Session> sessions = new HashMap<>();

    @GuardedBy("this")
    private final Set<ClientConnection> watched = new HashSet<>();

    @GuardedBy("this")
    private int partitionCount;

    ShareSessions(int nodeId, QueueCoordination queues) {
        this.nodeId = nodeId;
        this.queues = queues;
    }

    /** Epoch 0 opens a session or replaces it, and keeps its locks. After epoch -1, the caller has to release them. */
    synchronized Step next(
            Key key, int epoch, Set<TopicPartition> named, Set<TopicPartition> forgotten, ClientConnection connection) {
        Session before = sessions.get(key);
        if (before == null && epoch != OPEN) {
            return Step.rejected(Errors.SHARE_SESSION_NOT_FOUND);
        } else if (epoch == CLOSE) {
            remove(key);
            return new Step(Errors.NONE, Set.of(), Set.of(), false);
        } else if (before != null && epoch != OPEN && epoch != before.epoch) {
            return Step.rejected(Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        Set<TopicPartition> had = before == null ? Set.of() : before.partitions;
        Set<TopicPartition> partitions = new LinkedHashSet<>(epoch == OPEN ? Set.of() : had);
        partitions.addAll(named);
        partitions.removeAll(forgotten);
        if ((before == null && sessions.size() >= MAX_SESSIONS)
                || partitionCount + partitions.size() - had.size() > MAX_PARTITIONS) {
            return Step.rejected(Errors.SHARE_SESSION_LIMIT_REACHED);
        }
        partitionCount += partitions.size() - had.size();
        sessions.put(key, new Session(epoch == Integer.MAX_VALUE ? 1 : epoch + 1, partitions, connection));
        if (watched.add(connection)) {
            var _ = connection.closed().thenAccept(nodeStops -> {
                List<Key> ended = disconnected(connection);
                // otherwise the consumers are still working, and the next leader takes their sessions over
                if (!nodeStops) {
                    ended.forEach(this::release);
                }
            });
        }
        return new Step(
                Errors.NONE,
                partitions,
                named.stream().filter(partition -> !had.contains(partition)).collect(Collectors.toSet()),
                before == null);
    }

    @GuardedBy("this")
    private void remove(Key key) {
        partitionCount -=
                Objects.requireNonNull(sessions.remove(key)).partitions.size();
    }

    private synchronized List<Key> disconnected(ClientConnection connection) {
        watched.remove(connection);
        List<Key> ended = sessions.entrySet().stream()
                .filter(session -> session.getValue().connection.equals(connection))
                .map(Map.Entry::getKey)
                .toList();
        for (Key key : ended) {
            remove(key);
        }
        return ended;
    }

    private void release(Key key) {
        queues.catalog().known(key.group).ifPresent(queue -> {
            var _ = queues.askAsync(queue.request().setExchange(exchange(key).setCloses(true)));
        });
    }

    /** The beginning of a request of this session. */
    Exchange.Builder exchange(Key key) {
        return Exchange.newBuilder().setHolder(Ids.holder(key.member)).setNode(nodeId);
    }
}
