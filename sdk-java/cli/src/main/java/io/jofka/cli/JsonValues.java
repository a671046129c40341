package io.jofka.cli;

import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One record for each JSON value, or for each element of an array. */
final class JsonValues implements RecordInput {
    private final String topic;
    private final JsonSplitter texts;
    private final @Nullable String keyField;

    JsonValues(String topic, InputStream in, @Nullable String keyField) {
        this.topic = topic;
        this.texts = new JsonSplitter(in, false);
        this.keyField = keyField;
    }

    @Override
    public @Nullable InputRecord next() throws IOException {
        String json = texts.next();
        if (json == null) {
            return null;
        }
        if (texts.followsArray()) {
            throw new IllegalArgumentException(
                    "more follows the array; for one array in each line, use --format lines");
        }
        Json.value(json);
        byte[] key = null;
        if (keyField != null) {
            key = JsonLine.text(member(json, keyField)
                    .orElseThrow(() ->
                            new IllegalArgumentException("the value has no member '" + keyField + "' for the key")));
        }
        return new InputRecord(
                new ProducerRecord<>(topic, key, JsonSplitter.oneLine(json).getBytes(StandardCharsets.UTF_8)), null);
    }

    /** The member with this name as it is written, or else a nested one such as {@code customer.id}. */
    static Optional<String> member(String json, String name) {
        Map<String, String> members = Json.rawMembers(json);
        int dot = name.indexOf('.');
        return members.containsKey(name) || dot < 0
                ? Optional.ofNullable(members.get(name))
                : Optional.ofNullable(members.get(name.substring(0, dot)))
                        .flatMap(inner -> member(inner, name.substring(dot + 1)));
    }

    @Override
    public long line() {
        return texts.line();
    }
}
