package io.jofka.node.proxy.exchange;

import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.CompatibleApi;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How keys and values are written inside JSON. The names are those of v3. */
public enum EmbeddedFormat {
    BINARY,
    JSON,
    AVRO,
    PROTOBUF,
    JSONSCHEMA,
    /** Only in v3. */
    STRING;

    public static final List<EmbeddedFormat> OF_V2 = List.of(BINARY, JSON, AVRO, PROTOBUF, JSONSCHEMA);

    /** All media types of v2. The first ones name no format, and mean {@link #BINARY} in a produce request. */
    static final List<String> V2_TYPES = Stream.concat(
                    CompatibleApi.PROXY_V2.mediaTypes().stream(), OF_V2.stream().map(EmbeddedFormat::mediaType))
            .toList();

    private final String v2Name = name().toLowerCase(Locale.ROOT);
    private final String mediaType = "application/vnd.kafka." + v2Name + ".v2+json";

    public String v2Name() {
        return v2Name;
    }

    public String mediaType() {
        return mediaType;
    }

    /** Empty if its data has no schema. */
    public Optional<SchemaType> schemaType() {
        return switch (this) {
            case AVRO -> Optional.of(SchemaType.AVRO);
            case PROTOBUF -> Optional.of(SchemaType.PROTOBUF);
            case JSONSCHEMA -> Optional.of(SchemaType.JSON);
            case BINARY, JSON, STRING -> Optional.empty();
        };
    }

    public static EmbeddedFormat of(SchemaType type) {
        return switch (type) {
            case AVRO -> AVRO;
            case PROTOBUF -> PROTOBUF;
            case JSON -> JSONSCHEMA;
        };
    }
}
