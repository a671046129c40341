package io.jofka.node.registry.typed;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.DataAddress;
import io.jofka.node.rest.data.RouteTable;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.List;
import java.util.Optional;

/** Serves {@code GET /topics/{topic}/schemas}. Thread-safe. */
record TopicSchemasRoute(SchemaLookup lookup, ResponseSender responses) implements RouteTable.Handler {
    @Override
    public void serve(ServerRequest request, ServerResponse response, DataAddress address) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        var _ = Parameters.of(request);
        boolean isCurrent = lookup.catchUp();
        TopicImage topic = TopicLookup.find(lookup.images, address.topic());
        JsonOut out = new JsonOut(512);
        for (RecordPart part : RecordPart.values()) {
            TopicRule rule = TopicRule.of(topic.name(), topic.configs(), part);
            out.raw(part == RecordPart.KEY ? '{' : ',').string(part.text());
            out.ascii(":{\"validation\":").string(rule.validation());
            if (rule.hasOneSubject()) {
                out.ascii(",\"subject\":").string(rule.subject());
                Optional<Version> newest =
                        VersionSelection.usable(lookup.catalog.versions(rule.subject()), rule.version())
                                .reversed()
                                .stream()
                                .findFirst();
                if (newest.isEmpty() && rule.isTyped() && !isCurrent) {
                    throw SchemaLookup.metadataBehind("subject '" + rule.subject() + "'");
                }
                newest.ifPresent(version -> write(version, out));
            }
            out.raw('}');
        }
        responses.json(response, out.raw('}'));
    }

    private void write(Version version, JsonOut out) {
        SchemaType type = lookup.catalog.type(version.id()).orElse(null);
        ParsedSchema schema = lookup.catalog.parsed(version.id()).orElse(null);
        if (type == null || schema == null) {
            return;
        }
        out.ascii(",\"id\":").number(version.id());
        out.ascii(",\"version\":").number(version.number());
        out.ascii(",\"schemaType\":").string(type.name());
        if (type == SchemaType.PROTOBUF) {
            List<String> names = schema.recordNames();
            out.ascii(",\"messages\":[");
            for (int i = 0; i < names.size(); i++) {
                out.ascii(i == 0 ? "" : ",").string(names.get(i));
            }
            out.raw(']');
        }
        try {
            String example = schema.example(null);
            out.ascii(",\"exampleJson\":").string(example);
        } catch (InvalidValue none) {
            // for example, a Protobuf file without messages
        }
    }
}
