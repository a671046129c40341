package io.jofka.node.registry.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.common.NodeContext;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.registry.avro.AvroSchema;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.jsonschema.JsonSchema;
import io.jofka.node.registry.protobuf.ProtobufSchema;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.SchemaChoices;
import io.jofka.node.rest.data.schema.VersionPin;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/** The subject of a typed topic, in memory, and the encoder of a node. The id of each version is its number. */
final class SubjectFixture implements SchemaCatalog, MetadataImages {
    /** @param json as which its own version shows the data */
    record Stored(int version, String hex, String json) {}

    private final SchemaType type;
    private final TopicRule rule;
    private final List<ParsedSchema> schemas = new ArrayList<>();
    private final List<Version> versions = new ArrayList<>();
    private final NodeContext node = SimulatedContext.of(1, new SimulatedClock());
    private final RejectionReporter rejections = new RejectionReporter(node);
    private final SchemaLookup lookup = new SchemaLookup(this, this, node.clock());

    SubjectFixture(SchemaType type, RecordPart part) {
        this.type = type;
        this.rule = new TopicRule("t", part, "full", "topic", VersionPin.AUTO);
    }

    /** In all texts, single quotes stand for double ones. */
    void register(String text) {
        SchemaSource source = new SchemaSource(text.replace('\'', '"'), List.of(), false);
        schemas.add(
                switch (type) {
                    case AVRO -> AvroSchema.parse(source);
                    case PROTOBUF -> ProtobufSchema.parse(source);
                    case JSON -> JsonSchema.parse(source);
                });
        versions.add(
                new Version(rule.subject(), schemas.size(), schemas.size(), false, true, false, schemas.size() - 1));
    }

    /** Empty if the JSON is rejected. */
    Optional<Stored> post(String json) {
        return store(encoder -> encoder.encode(bytes(json), RecordEncoder.DEFAULT_SCHEMA, null, false, null));
    }

    Optional<Stored> postRow(String cells) {
        return store(encoder -> encoder.encode(bytes(cells), RecordEncoder.DEFAULT_SCHEMA, null, true, null));
    }

    /** @param fields of the class; none for text */
    Optional<Stored> send(List<String> fields, String json) {
        return store(encoder -> encoder.encodeFor(ClassFields.of(fields), bytes(json), false));
    }

    private static ByteBuffer bytes(String json) {
        return ByteBuffer.wrap(json.replace('\'', '"').getBytes(UTF_8));
    }

    private Optional<Stored> store(Function<RecordEncoder, RecordEncoder.Encoded> encode) {
        ByteBuffer encoded;
        try {
            encoded = encode.apply(new PlainJsonEncoder(
                            lookup, rejections, rule, _ -> true, new SchemaChoices(Map.of(), false)))
                    .data();
        } catch (InvalidValue | ProblemException rejected) {
            return Optional.empty();
        }
        int id = encoded.getInt(1);
        byte[] data = new byte[encoded.remaining() - 5];
        encoded.get(5, data);
        JsonOut out = new JsonOut(64);
        schemas.get(id - 1).toJson(data, 0, data.length, JsonView.COMPARABLE, out);
        return Optional.of(
                new Stored(id, HexFormat.of().formatHex(data), new String(out.array(), 0, out.length(), UTF_8)));
    }

    @Override
    public long revision() {
        return versions.size();
    }

    @Override
    public Optional<SchemaType> type(int id) {
        return parsed(id).map(_ -> type);
    }

    @Override
    public Optional<ParsedSchema> parsed(int id) {
        return id < 1 || id > schemas.size() ? Optional.empty() : Optional.of(schemas.get(id - 1));
    }

    @Override
    public Optional<UUID> guid(int id) {
        return Optional.empty();
    }

    @Override
    public List<Integer> ids(UUID guid) {
        return List.of();
    }

    @Override
    public List<Version> versions(String subject) {
        return List.copyOf(versions);
    }

    @Override
    public Optional<Version> latest(String subject) {
        return versions.reversed().stream().findFirst();
    }

    @Override
    public List<Version> usages(int id) {
        return List.of(versions.get(id - 1));
    }

    @Override
    public List<String> subjects(String prefix) {
        return List.of(rule.subject());
    }

    @Override
    public boolean mayRead(int id, Predicate<String> mayDescribe) {
        return true;
    }

    @Override
    public ClusterImage current() {
        return MetadataImage.empty();
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return true;
    }

    @Override
    public void onChange(Listener listener) {}
}
