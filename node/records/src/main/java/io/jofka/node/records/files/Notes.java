package io.jofka.node.records.files;

import io.jofka.node.rest.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What may not be as the user expects, each sentence once. Not thread-safe. */
record Notes(Map<String, List<String>> suggestionsByNote) {
    Notes() {
        this(new LinkedHashMap<>());
    }

    /** @param suggestions see {@link Problem#suggest} */
    void add(String note, String... suggestions) {
        suggestionsByNote.putIfAbsent(note, List.of(suggestions));
    }
}
