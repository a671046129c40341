package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.runtime.Threads;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether a listener can use its topics. It waits for missing ones, which looks like health if a name is misspelled. */
final class TopicWatch {
    private static final Logger LOG = System.getLogger(Listener.class.getName());
    private static final long WHILE_WRONG_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long WHILE_RIGHT_NANOS = Duration.ofSeconds(15).toNanos();

    private final Nodes nodes;
    private final String group;
    private final List<String> topics;
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private volatile boolean isChecking;
    private volatile long nextNanos = System.nanoTime();

    TopicWatch(Nodes nodes, String group, List<String> topics) {
        this.nodes = nodes;
        this.group = group;
        this.topics = topics;
    }

    /** For one thread; does not block. */
    void checkIfDue() {
        if (!isChecking && System.nanoTime() - nextNanos >= 0 && nodes.outage().isEmpty()) {
            isChecking = true;
            Threads.virtual("jofka-topics", this::checkAll).start();
        }
    }

    private void checkAll() {
        boolean isKnown = false;
        try {
            topics.forEach(this::check);
            isKnown = true;
        } catch (JofkaException | IllegalStateException outageOrClosed) {
            // the listener reports that itself
        } finally {
            nextNanos = System.nanoTime() + (isKnown && problems.isEmpty() ? WHILE_RIGHT_NANOS : WHILE_WRONG_NANOS);
            isChecking = false;
        }
    }

    private void check(String topic) {
        try {
            nodes.call(HttpRequest.get(
                    "/api/v1/topics/" + HttpRequest.encoded(topic) + "/partitions?offsets=false&limit=1"));
            problems.remove(topic);
        } catch (ProblemException e) {
            if (!e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION) && !e.is(Fault.FORBIDDEN)) {
                throw e;
            }
            String problem = "Group '" + group + "' needs the topic '" + topic + "'"
                    + (e.is(Fault.FORBIDDEN) ? ". " + e.problem().detail() : ", which does not exist yet.");
            if (problems.put(topic, problem) == null) {
                LOG.log(Level.WARNING, problem);
            }
        }
    }

    Optional<String> problem() {
        return problems.values().stream().findFirst();
    }
}
