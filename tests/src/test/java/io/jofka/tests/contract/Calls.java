package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Makes requests of the document's operations: about half of them with one thing changed. */
final class Calls {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final ObjectReader STRICT = Rest.JSON.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Random random;
    private final ContractDocument document;
    private final Values values;
    private final Spoiler spoiler;

    Calls(Random random, ContractDocument document, Values values) {
        this.random = random;
        this.document = document;
        this.values = values;
        this.spoiler = new Spoiler(random, values);
    }

    /** One request as it grows. */
    private final class Draft {
        private final ContractDocument.Operation operation;
        private final Map<String, String> headers = new LinkedHashMap<>();
        private final List<String> query = new ArrayList<>();
        private final List<String> wrong = new ArrayList<>();
        private String path;
        private byte[] body = new byte[0];

        Draft(ContractDocument.Operation operation) {
            this.operation = operation;
            this.path = operation.path();
        }

        void parameters(int spoiled) {
            for (int i = 0; i < operation.parameters().size(); i++) {
                JsonNode parameter = operation.parameters().get(i);
                String name = parameter.path("name").asText();
                boolean spoil = i == spoiled;
                if (spoil
                        || parameter.path("required").asBoolean()
                        || name.equals("waitMs")
                        || random.nextInt(6) == 0) {
                    add(parameter, name, spoil);
                }
            }
        }

        private void add(JsonNode parameter, String name, boolean spoil) {
            JsonNode schema = parameter.path("schema");
            String in = parameter.path("in").asText();
            String value = spoil ? spoiler.parameter() : text(values.of(name, schema));
            // an empty or dot segment would address another resource
            if (in.equals("path") && value.matches("\\.{0,2}")) {
                value = "-";
            }
            if (in.equals("header") && !value.chars().allMatch(c -> c >= ' ' && c < 127)) {
                return;
            }
            if (spoil && !document.violations(schema, typed(schema, value)).isEmpty()) {
                wrong.add(name + "=" + value);
            }
            switch (in) {
                case "path" -> path = path.replace("{" + name + "}", encoded(value));
                case "query" -> query.add(encoded(name) + "=" + encoded(value));
                default -> headers.put(name, value);
            }
        }

        void extraParameter() {
            if (query.isEmpty() || random.nextBoolean()) {
                query.add("nobodyKnowsThis=1");
                wrong.add("unknown parameter");
            } else {
                query.add(query.getFirst());
                wrong.add("parameter twice");
            }
        }

        void content(boolean spoil) {
            List<String> types = new ArrayList<>();
            operation.consumes().fieldNames().forEachRemaining(types::add);
            if (types.isEmpty()) {
                return;
            }
            String type = types.get(random.nextInt(types.size()));
            headers.put("Content-Type", type.equals("*/*") ? "text/plain" : type);
            JsonNode media = operation.consumes().path(type);
            if (!type.endsWith("json")) {
                body = values.body(type);
                return;
            }
            boolean lines = type.endsWith("ndjson");
            JsonNode schema = lines ? media.path("x-item-schema") : media.path("schema");
            JsonNode value = values.of("", schema);
            body = Rest.text(spoil ? spoiler.body(value) : value).getBytes(StandardCharsets.UTF_8);
            if (spoil && random.nextInt(4) == 0) {
                body = spoiler.text(body);
            }
            if (spoil && !lines && random.nextInt(15) == 0) {
                headers.put("Content-Type", "text/weird");
                wrong.add("content type");
            } else if (spoil && !lines) {
                judge(schema);
            }
        }

        private void judge(JsonNode schema) {
            try {
                // null is as good as absent everywhere
                document.violations(schema, STRICT.readTree(body)).stream()
                        .filter(violation -> !violation.getInstanceNode().isNull())
                        .map(Object::toString)
                        .findFirst()
                        .ifPresent(wrong::add);
            } catch (IOException e) {
                wrong.add("not JSON");
            }
        }

        void accept() {
            List<String> types = new ArrayList<>();
            operation.node().at("/responses/200/content").fieldNames().forEachRemaining(types::add);
            // an answer to records comes in their own form
            if (isRegistry()) {
                headers.put("Accept", types.getFirst() + ", application/json;q=0.5");
            } else if (types.size() > 1 && body.length == 0 && random.nextInt(3) == 0) {
                headers.put("Accept", types.get(random.nextInt(types.size())));
            }
        }

        /** The registry has its own default media type, and tolerates unknown and loosely typed input. */
        private boolean isRegistry() {
            return operation.tag().equals("Schemas");
        }

        Call done() {
            String target = path + (query.isEmpty() ? "" : "?" + String.join("&", query));
            return new Call(
                    operation,
                    target,
                    headers,
                    body,
                    isRegistry() && !wrong.contains("not JSON") ? "" : String.join("; ", wrong));
        }
    }

    Call of(ContractDocument.Operation operation) {
        values.use(operation.tag());
        Draft draft = new Draft(operation);
        int spoil = random.nextInt(8);
        draft.parameters(
                spoil < 2 && !operation.parameters().isEmpty()
                        ? random.nextInt(operation.parameters().size())
                        : -1);
        draft.content(spoil == 2 || spoil == 3);
        draft.accept();
        if (spoil == 4
                && !operation.path().startsWith("/health")
                && !operation.path().equals("/metrics")) {
            draft.extraParameter();
        }
        return draft.done();
    }

    private static String text(JsonNode value) {
        if (!value.isArray()) {
            return value.asText();
        }
        List<String> items = new ArrayList<>();
        value.forEach(item -> items.add(item.asText()));
        return String.join(",", items);
    }

    /** What a parameter's text means to its schema. */
    private static JsonNode typed(JsonNode schema, String text) {
        return switch (schema.path("type").asText()) {
            case "integer" ->
                text.matches("-?[0-9]{1,40}") ? JSON.numberNode(new BigInteger(text)) : JSON.textNode(text);
            case "boolean" -> text.matches("true|false") ? JSON.booleanNode(text.equals("true")) : JSON.textNode(text);
            case "array" -> JSON.arrayNode().add(text);
            default -> JSON.textNode(text);
        };
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
