package io.jofka.node.live.events;

import java.util.Map;
import java.util.TreeMap;

/** An event, as a node reports it; {@code details} are text, numbers and booleans. */
public record Event(int node, long atMs, String type, String message, Map<String, Object> details) {
    /** Longer texts are truncated, so that one event cannot fill the buffer. */
    private static final int MAX_TEXT = 1_000;

    private static final int MAX_DETAILS = 32;

    /** Creates an event and truncates everything to its limit. */
    static Event of(int node, long atMs, String type, String message, Map<String, Object> details) {
        Map<String, Object> kept = new TreeMap<>();
        for (Map.Entry<String, Object> entry : details.entrySet()) {
            if (kept.size() == MAX_DETAILS) {
                break;
            }
            Object value = entry.getValue();
            boolean plain = value instanceof Number || value instanceof Boolean;
            kept.put(truncate(entry.getKey()), plain ? value : truncate(String.valueOf(value)));
        }
        return new Event(node, atMs, truncate(type), truncate(message), kept);
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    }

    /** Approximate size in memory. */
    long sizeBytes() {
        long size = 128L + 2L * (type.length() + message.length());
        for (Map.Entry<String, Object> entry : details.entrySet()) {
            size += 96L
                    + 2L
                            * (entry.getKey().length()
                                    + String.valueOf(entry.getValue()).length());
        }
        return size;
    }
}
