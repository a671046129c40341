package io.jofka.node.backup.save;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** What one attempt at a cut could not read, each with the reason. Thread-safe. */
final class Omissions {
    /** The kinds of state that a cut reads for the whole cluster. */
    enum Shared {
        GROUPS,
        TRANSACTIONS
    }

    final Map<TopicPartition, String> partitions = new ConcurrentHashMap<>();
    final Map<String, String> queues = new ConcurrentSkipListMap<>();
    final Map<Shared, String> shared = new ConcurrentHashMap<>();
    private final boolean areAllowed;

    Omissions(boolean areAllowed) {
        this.areAllowed = areAllowed;
    }

    /** Returns whether a partition can be read, and otherwise notes why not. Throws a problem instead if nothing may be omitted. */
    boolean check(TopicImage topic, TopicPartition id, Supplier<Optional<String>> obstacle) {
        Optional<String> why = Optional.ofNullable(partitions.get(id)).or(obstacle);
        if (why.isPresent() && !areAllowed) {
            throw Cuts.unreadable(topic, id, why.get());
        }
        why.ifPresent(reason -> partitions.put(id, reason));
        return why.isEmpty();
    }

    /** Empty after a problem, which is noted under the key. Throws that problem if nothing may be omitted. */
    <K, T> Optional<T> read(Map<K, String> reasons, K key, Supplier<T> read) {
        try {
            return reasons.containsKey(key) ? Optional.empty() : Optional.of(read.get());
        } catch (ProblemException e) {
            if (!areAllowed) {
                throw e;
            }
            reasons.put(key, e.problem().detail());
            return Optional.empty();
        }
    }
}
