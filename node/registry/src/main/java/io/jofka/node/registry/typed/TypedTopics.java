package io.jofka.node.registry.typed;

import io.jofka.node.broker.RecordCheck;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.SchemaChoices;
import io.jofka.node.rest.data.schema.TopicSchemas;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the registry to the data path. Thread-safe. */
public final class TypedTopics implements TopicSchemas, RecordCheck.Source {
    private final SchemaLookup lookup;
    private final RejectionReporter rejections;

    TypedTopics(NodeContext node, MetadataImages images, SchemaCatalog catalog) {
        this.lookup = new SchemaLookup(catalog, images, node.clock());
        this.rejections = new RejectionReporter(node);
    }

    public static void install(FeatureContext context, SchemaCatalog catalog) {
        Platform platform = context.platform();
        TypedTopics topics = new TypedTopics(platform.node(), platform.images(), catalog);
        platform.data().registry().set(topics);
        context.broker().setRecordCheck(topics);
        context.extensions()
                .routes()
                .add(
                        "getTopicSchemas",
                        new TopicSchemasRoute(topics.lookup, platform.data().responses()));
    }

    /** Whether a version of this subject could change what some topic accepts. */
    public static boolean isUsedByTypedTopic(ClusterImage image, String subject) {
        return rulesFor(image, subject).findAny().isPresent();
    }

    /** The rules of the typed topics that may use a subject. */
    static Stream<TopicRule> rulesFor(ClusterImage image, String subject) {
        return image.topics().stream()
                .flatMap(topic ->
                        Stream.of(RecordPart.values()).map(part -> TopicRule.of(topic.name(), topic.configs(), part)))
                .filter(rule -> rule.isTyped()
                        && (rule.hasOneSubject()
                                ? subject.equals(rule.subject())
                                : subject.startsWith(rule.subject())));
    }

    @Override
    public @Nullable RecordCheck begin(TopicPartition partition, boolean mayBlock) {
        TopicImage topic = lookup.images.current().topic(partition.topicId()).orElse(null);
        return topic != null && TopicRule.hasTypedPart(topic)
                ? new SchemaGate(lookup, rejections, topic, mayBlock)
                : null;
    }

    @Override
    public boolean isUsed() {
        return lookup.catalog.revision() > 0;
    }

    @Override
    public boolean isTyped(String topic) {
        return lookup.images
                .current()
                .topic(topic)
                .filter(TopicRule::hasTypedPart)
                .isPresent();
    }

    @Override
    public boolean hasSubject(String topic, RecordPart part) {
        return isUsed() && lookup.catalog.latest(topic + "-" + part.text()).isPresent();
    }

    @Override
    public boolean catchUp() {
        return lookup.catchUp();
    }

    @Override
    public RecordEncoder encoder(String topic, RecordPart part, Predicate<String> mayDescribe, SchemaChoices choices) {
        return new PlainJsonEncoder(lookup, rejections, lookup.rule(topic, part), mayDescribe, choices);
    }

    @Override
    public RecordDecoder decoder(Predicate<String> mayDescribe) {
        return new PlainJsonDecoder(lookup, mayDescribe);
    }

    @Override
    public Optional<UUID> guid(int id) {
        return lookup.catalog.guid(id);
    }

    @Override
    public Optional<Integer> id(String topic, RecordPart part, UUID guid) {
        boolean isCurrent = lookup.catchUp();
        WireFormat wire = new WireFormat();
        ByteBuffer name = WireFormat.withGuid(guid, new byte[0], 0);
        TopicSchema schema = wire.read(name, null)
                ? lookup.subjects(lookup.rule(topic, part)).find(wire)
                : null;
        if (schema == null && !isCurrent) {
            throw SchemaLookup.metadataBehind("schema " + guid);
        }
        return Optional.ofNullable(schema).map(found -> found.id);
    }

    @Override
    public List<byte[]> keyEncodings(String topic, String key) {
        TopicRule rule = lookup.rule(topic, RecordPart.KEY);
        if (lookup.subjects(rule).isUnused) {
            return List.of();
        }
        if (!lookup.catchUp()) {
            throw SchemaLookup.metadataBehind("the versions of the key schema");
        }
        return new KeyEncodings(lookup.catalog, key).collect(rule);
    }

    @Override
    public Optional<String> keyMismatch(String topic) {
        TopicRule rule = lookup.rule(topic, RecordPart.KEY);
        if (!rule.isTyped()) {
            return Optional.empty();
        }
        return Optional.of("The key fits no version of the topic's key schema."
                + lookup.subjects(rule)
                        .newest
                        .flatMap(version -> lookup.catalog.parsed(version.id()))
                        .map(schema -> " Keys have the form " + schema.example(null) + ".")
                        .orElse(""));
    }
}
