package io.jofka.node.rest.data.schema;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the encoders of a request have decided by the metadata. A retry with the same choices builds the same records, and
 * so chooses the same partitions, whatever has changed since. Not thread-safe.
 */
public final class SchemaChoices {
    private final Map<String, Integer> choices = new TreeMap<>();
    private boolean isRetry;
    private @Nullable Boolean isCurrent;

    /** @param text the {@link #text} of the first request */
    public static SchemaChoices ofRetry(String text) {
        SchemaChoices earlier = new SchemaChoices();
        earlier.isRetry = true;
        text.lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> earlier.choices.put(pair[0], Integer.valueOf(pair[1])));
        return earlier;
    }

    public boolean isRetry() {
        return isRetry;
    }

    public Optional<Integer> get(String name) {
        return Optional.ofNullable(choices.get(URLEncoder.encode(name, StandardCharsets.UTF_8)));
    }

    public void put(String name, int choice) {
        choices.put(URLEncoder.encode(name, StandardCharsets.UTF_8), choice);
    }

    /** Catches up with the metadata only once for all topics of the request. Returns whether that has succeeded. */
    public boolean catchUp(BooleanSupplier catchUp) {
        if (isCurrent == null) {
            isCurrent = catchUp.getAsBoolean();
        }
        return isCurrent;
    }

    /** ASCII; empty if the request has no typed topic. */
    public String text() {
        StringBuilder text = new StringBuilder();
        choices.forEach(
                (name, choice) -> text.append(name).append('=').append(choice).append('\n'));
        return text.toString();
    }
}
