package io.jofka.node.registry.typed;

import io.jofka.api.json.JsonText;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the bytes as which producers may have stored one key. Single use. */
final class KeyEncodings {

    private static final JsonView CONVERTING = JsonView.PLAIN.as(VersionPin.LATEST);

    private record Fit(Version version, @Nullable String message, byte[] data) {}

    private final SchemaCatalog catalog;
    private final List<byte[]> interpretations = new ArrayList<>();
    private final Set<ByteBuffer> usual = new LinkedHashSet<>();
    private final Set<ByteBuffer> rare = new LinkedHashSet<>();

    /** @param key JSON, or the text of a string without quotes */
    KeyEncodings(SchemaCatalog catalog, String key) {
        this.catalog = catalog;
        byte[] text = key.getBytes(StandardCharsets.UTF_8);
        if (JsonText.isJson(text, 0, text.length, ParsedSchema.MAX_DEPTH)) {
            interpretations.add(text);
        }
        JsonOut quoted = new JsonOut(text.length + 2).string(key);
        interpretations.add(Arrays.copyOf(quoted.array(), quoted.length()));
    }

    /** Uses all versions, whatever the caller may read: the bytes only select among records that it may read. */
    List<byte[]> collect(TopicRule rule) {
        for (String subject : rule.hasOneSubject() ? List.of(rule.subject()) : catalog.subjects(rule.subject())) {
            // spares parsing the schemas of all other topics
            if (!rule.hasOneSubject() && (subject.endsWith("-key") || subject.endsWith("-value"))) {
                continue;
            }
            List<Version> versions = catalog.versions(subject);
            List<Fit> fits = new ArrayList<>();
            for (Version version : versions.reversed()) {
                catalog.parsed(version.id()).ifPresent(schema -> addVersion(rule, version, schema, fits));
            }
            if (!fits.isEmpty()) {
                addConversions(versions, fits);
            }
        }
        usual.addAll(rare);
        return usual.stream().map(ByteBuffer::array).toList();
    }

    private void addVersion(TopicRule rule, Version version, ParsedSchema schema, List<Fit> fits) {
        SchemaType type = catalog.type(version.id()).orElse(SchemaType.AVRO);
        for (String name : schema.recordNames().isEmpty() ? List.of("") : schema.recordNames()) {
            if (rule.subject(name).equals(version.subject())) {
                String message = type == SchemaType.PROTOBUF ? name : null;
                encode(schema, message).ifPresent(data -> {
                    fits.add(new Fit(version, message, data));
                    addForms(version.id(), type, data);
                });
            }
        }
    }

    /** Adds the versions that have the same key under other names, or without a field that has its default. */
    private void addConversions(List<Version> all, List<Fit> fits) {
        Fit given = fits.getFirst();
        SchemaType type = catalog.type(given.version().id()).orElse(SchemaType.AVRO);
        List<Version> versions = all.stream()
                .filter(version -> catalog.type(version.id()).equals(Optional.of(type)))
                .toList();
        Set<Version> done = fits.stream().map(Fit::version).collect(Collectors.toSet());
        int from = versions.indexOf(given.version());
        for (int to = 0; from >= 0 && to < versions.size(); to++) {
            try {
                if (!done.contains(versions.get(to))) {
                    VersionPath path = new VersionTree(catalog, versions)
                            .path(given.version().id(), versions.get(to));
                    byte[] data = convert(path, given.message(), given.data());
                    if (Arrays.equals(convert(path.reversed(), given.message(), data), given.data())) {
                        addForms(versions.get(to).id(), type, data);
                    }
                }
            } catch (InvalidValue doesNotFit) {
                // that version cannot hold this key
            }
        }
    }

    private static byte[] convert(VersionPath path, @Nullable String message, byte[] data) {
        JsonOut json = new JsonOut(data.length);
        path.steps().getFirst().schema().toJsonAs(path, data, 0, data.length, CONVERTING, json);
        return path.reader().fromJson(json.array(), 0, json.length(), message, false);
    }

    private Optional<byte[]> encode(ParsedSchema schema, @Nullable String message) {
        for (byte[] json : interpretations) {
            try {
                return Optional.of(schema.fromJson(json, 0, json.length, message, false));
            } catch (InvalidValue doesNotFit) {
                // the other reading or another version may fit
            }
        }
        return Optional.empty();
    }

    /** JSON as Python's standard library writes it. */
    private static byte[] ascii(byte[] json) {
        return new String(json, StandardCharsets.UTF_8)
                .chars()
                .mapToObj(c -> c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    private void addForms(int id, SchemaType type, byte[] data) {
        usual.add(WireFormat.withId(id, data, data.length));
        if (type == SchemaType.JSON && data[0] == '"') {
            byte[] escaped = ascii(data);
            if (escaped.length > data.length) {
                addForms(id, type, escaped);
            }
        }
        byte[] payload = Arrays.copyOfRange(data, WireFormat.payloadStart(data, type), data.length);
        rare.add(ByteBuffer.wrap(payload)); // with the id in a header
        if (type == SchemaType.PROTOBUF && data[0] == 0) {
            rare.add(WireFormat.withId(id, payload, payload.length)); // KafkaJS writes no message indexes
        }
        catalog.guid(id).ifPresent(guid -> rare.add(WireFormat.withGuid(guid, data, data.length)));
    }
}
