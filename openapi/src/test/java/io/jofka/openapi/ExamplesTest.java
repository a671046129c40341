package io.jofka.openapi;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExamplesTest {
    private static final String AT = "https://jofka.invalid/openapi";

    private final Document document = Document.load();
    private final SchemaRegistry factory = SchemaRegistry.withDefaultDialect(
            Dialects.getOpenApi30(),
            builder -> builder.schemaRegistryConfig(SchemaRegistryConfig.builder()
                            .formatAssertionsEnabled(true)
                            .build())
                    .schemas(iri -> iri.startsWith(AT) ? document.root().toString() : null));

    private List<com.networknt.schema.Error> check(String schema, JsonNode value) {
        Schema compiled = factory.getSchema(SchemaLocation.of(AT + "#/components/schemas/" + schema));
        return compiled.validate(value);
    }

    @Test
    void everyExampleIsValid() {
        List<String> checked = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        document.schemas().properties().forEach(schema -> {
            JsonNode example = schema.getValue().path("example");
            if (!example.isMissingNode()) {
                checked.add(schema.getKey());
                check(schema.getKey(), example).forEach(m -> faults.add(schema.getKey() + ": " + m));
            }
        });
        assertThat(checked, hasSize(greaterThan(8)));
        assertThat(faults, empty());
    }

    @Test
    void aWrongExampleWouldBeFound() {
        ObjectNode topic =
                (ObjectNode) document.schemas().path("Topic").path("example").deepCopy();
        topic.put("partitions", "six");
        assertThat(check("Topic", topic), not(empty()));
        ObjectNode problem = new ObjectMapper().createObjectNode().put("type", "/problems/internal");
        assertThat(check("Problem", problem), not(empty()));
    }
}
