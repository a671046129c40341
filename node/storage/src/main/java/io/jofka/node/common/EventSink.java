package io.jofka.node.common;

import java.util.Map;

/**
 * Receives events that matter to operators; {@code live} keeps the latest in a ring buffer. Never blocks. Thread-safe.
 */
@FunctionalInterface
public interface EventSink {
    /**
     * @param type dotted noun and past participle, for example {@code topic.created}, {@code partition.offline}
     * @param message the event in plain words
     * @param details values by name: strings, numbers, booleans
     */
    void publish(String type, String message, Map<String, Object> details);
}
