package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes random requests of the document's operations: about half of them with one thing changed. */
final class Calls {
    private final Random random;
    private final Values values;
    private final Spoiler spoiler;

    Calls(Random random, Values values) {
        this.random = random;
        this.values = values;
        this.spoiler = new Spoiler(random, values);
    }

    Call of(ContractDocument.Operation operation) {
        values.use(operation.tag());
        int spoil = random.nextInt(8);
        Call call = withParameters(operation, spoil < 2);
        call = accepting(withContent(call, spoil == 2 || spoil == 3));
        if (spoil != 4) {
            return call;
        }
        List<Call.Argument> query = call.in("query");
        return call.plus(query.isEmpty() || random.nextBoolean() ? Variants.UNKNOWN_PARAMETER : query.getFirst());
    }

    private Call withParameters(ContractDocument.Operation operation, boolean spoil) {
        List<JsonNode> parameters = operation.parameters();
        int spoiled = spoil && !parameters.isEmpty() ? random.nextInt(parameters.size()) : -1;
        Call call = Call.of(operation);
        for (int i = 0; i < parameters.size(); i++) {
            JsonNode parameter = parameters.get(i);
            String name = parameter.path("name").asText();
            if (i == spoiled) {
                call = call.with(name, spoiler.parameter());
            } else if (parameter.path("required").asBoolean() || name.equals("waitMs") || random.nextInt(6) == 0) {
                call = call.with(name, text(values.of(name, parameter.path("schema"))));
            }
        }
        return call;
    }

    private Call withContent(Call call, boolean spoil) {
        List<String> types = names(call.operation().consumes());
        if (types.isEmpty()) {
            return call;
        }
        String type = types.get(random.nextInt(types.size()));
        if (!type.endsWith("json")) {
            return call.withBody(type.equals("*/*") ? "text/plain" : type, values.body(type));
        }
        JsonNode media = call.operation().consumes().path(type);
        JsonNode value = values.of("", media.path(type.endsWith("ndjson") ? "x-item-schema" : "schema"));
        byte[] body = Rest.text(spoil ? spoiler.body(value) : value).getBytes(StandardCharsets.UTF_8);
        return call.withBody(
                spoil && random.nextInt(15) == 0 ? Variants.UNKNOWN_TYPE : type,
                spoil && random.nextInt(4) == 0 ? spoiler.text(body) : body);
    }

    private Call accepting(Call call) {
        List<String> types = names(call.operation().node().at("/responses/200/content"));
        // an answer to records comes in their own form
        boolean chooses =
                types.size() > 1 && call.accept().isEmpty() && call.type().isEmpty() && random.nextInt(3) == 0;
        return chooses ? call.accepting(types.get(random.nextInt(types.size()))) : call;
    }

    private static List<String> names(JsonNode object) {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static String text(JsonNode value) {
        if (!value.isArray()) {
            return value.asText();
        }
        List<String> items = new ArrayList<>();
        value.forEach(item -> items.add(item.asText()));
        return String.join(",", items);
    }
}
