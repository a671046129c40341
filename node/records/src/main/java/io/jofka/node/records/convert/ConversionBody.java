package io.jofka.node.records.convert;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.schema.ClassFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reads {@code {"records":[...]}} without a tree of objects: texts stay views of the body where they can. Not thread-safe. */
final class ConversionBody {
    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_HEADERS = 100;
    private static final int MAX_FIELDS = 1_000;
    private static final int MAX_PATH = 100_000;
    private static final int MAX_DEPTH = 8;
    private static final List<String> HEADER_MEMBERS = List.of("name", "value", "valueBase64");

    private final JsonScanner json;

    /** @param members by their names; those in base64 are decoded */
    record Item(Map<String, ByteBuffer> members, List<RecordHeader> headers) {}

    private ConversionBody(JsonScanner json) {
        this.json = json;
    }

    /** @param fields of the reader, by the names of their members */
    record Request(List<Item> items, Map<String, ClassFields> fields) {}

    /** @param allowed the members of a record */
    static Request read(byte[] body, int length, List<String> allowed) {
        try {
            ConversionBody reader = new ConversionBody(JsonScanner.ofBody(body, 0, length, MAX_DEPTH));
            Request request = new Request(new ArrayList<>(), new HashMap<>());
            reader.object("", List.of("records", "keyFields", "valueFields"), name -> {
                if (name.equals("records")) {
                    reader.array("/records", MAX_RECORDS, at -> request.items().add(reader.item(at, allowed)));
                } else {
                    request.fields().put(name, reader.fields("/" + name));
                }
            });
            reader.json.expectEnd();
            if (request.items().isEmpty()) {
                throw BodyFields.invalid("/records", "At least one record is required.");
            }
            return request;
        } catch (JsonFault fault) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST,
                    "The body is not valid JSON: " + fault.getMessage() + " (at byte " + fault.position() + ").");
        }
    }

    private ClassFields fields(String at) {
        List<String> paths = new ArrayList<>();
        array(at, MAX_FIELDS, path -> {
            require('"', path, "a string");
            json.string();
            paths.add(BodyFields.text(path, JsonText.string(json.text()), MAX_PATH));
        });
        return ClassFields.of(paths);
    }

    private Item item(String at, List<String> allowed) {
        Item item = new Item(new HashMap<>(), new ArrayList<>(0));
        object(at, allowed, name -> {
            if (name.equals("headers")) {
                array(at + "/headers", MAX_HEADERS, header -> item.headers().add(header(header)));
            } else {
                item.members().put(name, text(at, name));
            }
        });
        if (item.members().containsKey("keyText") && item.members().containsKey("keyJson")) {
            throw BodyFields.invalid(at, "Give only one of keyText and keyJson.");
        }
        return item;
    }

    private RecordHeader header(String at) {
        Map<String, ByteBuffer> members = new HashMap<>();
        object(at, HEADER_MEMBERS, name -> members.put(name, text(at, name)));
        ByteBuffer name = members.get("name");
        if (name == null) {
            throw BodyFields.invalid(at + "/name", "'name' is missing.");
        }
        return new RecordHeader(JsonText.string(name), members.getOrDefault("valueBase64", members.get("value")));
    }

    /** Passes on the name of each member that is not null, with the scanner at its value. */
    private void object(String at, List<String> allowed, Consumer<String> member) {
        require('{', at, "an object");
        json.expect('{');
        if (json.take('}')) {
            return;
        }
        Set<String> seen = new HashSet<>();
        do {
            json.name();
            String name = JsonText.string(json.text());
            if (!allowed.contains(name) || !seen.add(name)) {
                throw BodyFields.invalid(
                        at,
                        "Field '" + Parameters.abbreviate(name) + "' is unknown or repeated; valid fields are "
                                + String.join(", ", allowed) + ".");
            }
            if (json.peek() == 'n') {
                json.value();
            } else {
                member.accept(name);
            }
        } while (json.more('}'));
    }

    /** Passes on the pointer of each item, with the scanner at it. */
    private void array(String at, int max, Consumer<String> item) {
        require('[', at, "an array");
        json.expect('[');
        if (json.take(']')) {
            return;
        }
        int index = 0;
        do {
            if (index == max) {
                throw BodyFields.invalid(at, "At most " + max + " items are allowed.");
            }
            item.accept(at + "/" + index++);
        } while (json.more(']'));
    }

    private ByteBuffer text(String at, String name) {
        require('"', at + "/" + name, "a string");
        json.string();
        try {
            return name.endsWith("Base64") ? Base64.getDecoder().decode(json.text()) : json.text();
        } catch (IllegalArgumentException notBase64) {
            throw BodyFields.invalid(at + "/" + name, "The text is not valid base64.");
        }
    }

    private void require(char start, String at, String what) {
        if (json.peek() != start) {
            json.value();
            throw BodyFields.invalid(at, "The value must be " + what + ".");
        }
    }
}
