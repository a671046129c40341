package io.jofka.node.rest.data.schema;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The choices of schema that the encoders of a request have made. A retry with the same choices builds the same records, and
 * so chooses the same partitions, whatever has changed since. Not thread-safe.
 */
public final class SchemaChoices {
    private final Map<String, Integer> choices = new TreeMap<>();
    private final Map<RecordPart, VersionPin> pins;
    private final boolean usesSubjects;
    private boolean isRetry;
    private OptionalInt olderSchema = OptionalInt.empty();
    private @Nullable Boolean isCurrent;

    /**
     * @param pins the versions that the request names
     * @param usesSubjects whether a topic that has a subject gets encoded data, also if it does not require that
     */
    public SchemaChoices(Map<RecordPart, VersionPin> pins, boolean usesSubjects) {
        this.pins = pins;
        this.usesSubjects = usesSubjects;
    }

    public boolean usesSubjects() {
        return usesSubjects;
    }

    public Optional<VersionPin> pin(RecordPart part) {
        return Optional.ofNullable(pins.get(part));
    }

    /** The choices whose names have this prefix, by the rest of their names. */
    public Map<String, Integer> withPrefix(String prefix) {
        Map<String, Integer> found = new TreeMap<>();
        choices.forEach((encoded, choice) -> {
            String name = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), choice);
            }
        });
        return found;
    }

    /** @param text the {@link #text} of the first request */
    public static SchemaChoices ofRetry(String text) {
        SchemaChoices earlier = new SchemaChoices(Map.of(), false);
        earlier.isRetry = true;
        text.lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> earlier.choices.put(pair[0], Integer.valueOf(pair[1])));
        return earlier;
    }

    /** A schema that has encoded a value because a newer version would have changed its meaning. */
    public OptionalInt olderSchema() {
        return olderSchema;
    }

    public void setOlderSchema(int id) {
        olderSchema = OptionalInt.of(id);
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
