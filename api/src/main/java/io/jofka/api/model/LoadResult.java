package io.jofka.api.model;

import io.jofka.api.fault.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file that was loaded, or would be.
 *
 * @param format as it was given or found
 * @param columns of a table, or the members of the first JSON value
 * @param notes what may not be as expected
 * @param noteSuggestions for each note, the parameters that may help, as in {@link Problem#suggestions}
 * @param bytes of a part after which more follows: how many of them the node has taken
 * @param lines the lines in these bytes
 */
public record LoadResult(
        long records,
        String format,
        List<String> columns,
        List<String> notes,
        List<List<String>> noteSuggestions,
        @Nullable List<LoadSample> preview,
        @Nullable Long bytes,
        @Nullable Long lines) {}
