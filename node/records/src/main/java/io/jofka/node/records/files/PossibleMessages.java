package io.jofka.node.records.files;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordEncoder;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The Protobuf messages of a topic, for a file that names none. JSON does not say which one it is. Not thread-safe. */
final class PossibleMessages {
    private final RecordEncoder encoder;
    private final int schemaId;

    /** With the default first. */
    private final List<String> all;

    /** The fields of each message but the default, so that few values have to be encoded twice. */
    private final Map<String, Set<String>> others = new LinkedHashMap<>();

    PossibleMessages(RecordEncoder encoder, int schemaId) {
        this.encoder = encoder;
        this.schemaId = schemaId;
        all = encoder.messages(schemaId);
        all.stream()
                .skip(1)
                .forEach(name -> others.put(
                        name, fold(encoder.columns(schemaId, name).types().keySet())));
    }

    /** Throws a problem if the value also fits another message. The empty cells of a row may be those of other messages. */
    void requireOnlyDefault(byte[] json, boolean isRow) {
        if (others.isEmpty()) {
            return;
        }
        Map<String, byte[]> given = new LinkedHashMap<>(RawJson.members(json));
        given.values().removeIf(cell -> isRow && (RawJson.isNull(cell) || cell.length == "\"\"".length()));
        Set<String> names = fold(given.keySet());
        others.forEach((name, fields) -> {
            if (fields.containsAll(names)
                    && encoder.tryEncode(ByteBuffer.wrap(isRow ? object(given) : json), schemaId, name, isRow, null)
                            .isPresent()) {
                throw new ProblemException(
                                Fault.INVALID_RECORD,
                                "The value fits the messages " + all.getFirst() + " and " + name + ". Choose one.")
                        .suggest("valueMessage");
            }
        });
    }

    /** A field has a name such as {@code unit_price}, and a JSON name such as {@code unitPrice}. */
    private static Set<String> fold(Set<String> names) {
        return names.stream()
                .map(name -> name.replace("_", "").toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    private static byte[] object(Map<String, byte[]> members) {
        JsonOut out = new JsonOut(256).raw('{');
        members.forEach((name, value) ->
                out.ascii(out.length() > 1 ? "," : "").string(name).raw(':').raw(value, 0, value.length));
        return RawJson.bytes(out.raw('}'));
    }
}
