package io.jofka.streams.watch;

import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Answers on their way to the cluster. Those that do not fit into one report go with the next ones. Not thread-safe. */
final class ReadyResponses {
    /** Nodes take requests of up to 1 MiB, and a report has more than answers. */
    private static final int MAX_BYTES = 900_000;

    private static final int ROW_BYTES = 80;

    private final ArrayDeque<StreamsAnswer> waiting = new ArrayDeque<>();

    void add(List<StreamsAnswer> responses) {
        waiting.addAll(responses);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void clear() {
        waiting.clear();
    }

    /** Removes and returns the answers for the next report: at least one if there is any. */
    List<StreamsAnswer> take() {
        List<StreamsAnswer> taken = new ArrayList<>();
        int size = 0;
        while (!waiting.isEmpty()) {
            size += size(waiting.getFirst());
            if (size > MAX_BYTES && !taken.isEmpty()) {
                break;
            }
            taken.add(waiting.removeFirst());
        }
        return taken;
    }

    private static int size(StreamsAnswer response) {
        int bytes = ROW_BYTES;
        for (StreamsRow row : response.rows()) {
            bytes += ROW_BYTES + size(row.key()) + size(row.value());
        }
        return bytes;
    }

    /** The most that a text takes as JSON in UTF-8. */
    private static int size(String text) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c >= 0x80 ? 3 : c < ' ' ? 6 : c == '"' || c == '\\' ? 2 : 1;
        }
        return bytes;
    }
}
