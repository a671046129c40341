package io.jofka.node.records.files;

import io.jofka.node.rest.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What may not be as the user expects, each sentence once. Not thread-safe. */
record Notes(Map<String, List<String>> suggestionsByNote, boolean acceptsDoubtful) {
    Notes(boolean acceptsDoubtful) {
        this(new LinkedHashMap<>(), acceptsDoubtful);
    }

    /** @param suggestions see {@link Problem#suggest} */
    void add(String note, String... suggestions) {
        suggestionsByNote.putIfAbsent(note, List.of(suggestions));
    }

    /** For content that is probably damaged or no record. Throws {@link InvalidFile} unless the request accepts that. */
    void doubt(String reason, String... suggestions) {
        if (!acceptsDoubtful) {
            throw new InvalidFile(
                    reason,
                    Stream.concat(Stream.of(suggestions), Stream.of("acceptDoubtful=true"))
                            .toArray(String[]::new));
        }
    }

    /** Different rows would share a key that has lost digits. */
    void doubtIfRounded(String text) {
        if (CsvCells.looksRounded(text)) {
            doubt("A spreadsheet seems to have rounded " + text
                    + ". Export the file again, with that column formatted as text.");
        }
    }
}
