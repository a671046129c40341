package io.jofka.node.registry.rest;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.OperationMatch;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Routes the registry's requests, reads their bodies and sends the responses. Thread-safe. */
public final class RegistryService {
    private static final int MAX_BODY_BYTES = 4 << 20;
    private static final int MAX_TOKENS = 20_000;
    /** While it is handled, a schema also exists as a string, as a command and as a response. */
    private static final int COPIES = 4;

    private static final List<String> TEXT_TYPES = Stream.concat(
                    CompatibleApi.REGISTRY.mediaTypes().stream(), Stream.of("text/plain"))
            .toList();
    private static final ObjectMapper JSON = mapper(MAX_TOKENS);
    /** Its body has several schemas with all that they reference, and so the limits times {@link #IMPORT_FACTOR}. */
    private static final String IMPORT = "importSchemas";

    private static final int IMPORT_FACTOR = 4;
    private static final ObjectMapper IMPORT_JSON = mapper(IMPORT_FACTOR * MAX_TOKENS);

    private final DataContext data;
    private final Map<String, Route> routes = new HashMap<>();

    /** @param handler returns a text, an iterator that is streamed, or a value for JSON */
    private record Route(DataMetrics.Requests requests, Function<RegistryCall, Object> handler) {}

    public RegistryService(
            DataContext data,
            RegistryReads reads,
            SchemaParsing parsing,
            RegistryChanges changes,
            RegistrationRights rights,
            SchemaImports imports) {
        this.data = data;
        add(IMPORT, call -> imports.serve(call, rights));
        new SchemaRoutes(reads, parsing, changes).addTo(this);
        new SubjectRoutes(reads, parsing, changes, rights).addTo(this);
        new SettingRoutes(reads, changes).addTo(this);
    }

    private static ObjectMapper mapper(int maxTokens) {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(ParsedSchema.MAX_DEPTH)
                                .maxTokenCount(maxTokens)
                                .build())
                        .build())
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }

    void add(String operationId, Function<RegistryCall, Object> handler) {
        routes.put(operationId, new Route(data.metrics().requests(operationId), handler));
    }

    public void serve(ServerRequest request, ServerResponse response) {
        OperationMatch match = OperationMatch.of(request);
        Route route =
                match.operation().map(operation -> routes.get(operation.id())).orElse(null);
        if (route == null) {
            response.next();
            return;
        }
        try {
            respond(route, match, request, response);
        } catch (RegistryError rejection) {
            CompatibleApi.REGISTRY.reject(request, response, rejection.code(), String.valueOf(rejection.getMessage()));
        } catch (ProblemException rejection) {
            data.metrics().rejected(rejection.problem().fault());
            data.responses().reject(request, response, rejection);
        }
        route.requests().recordResponse(response.status().code());
    }

    private void respond(Route route, OperationMatch match, ServerRequest request, ServerResponse response) {
        OpenApiContract.Operation operation = match.operation().orElseThrow();
        String type = MediaTypes.ofResponse(
                request.headers(),
                operation.path().endsWith("/schema") ? TEXT_TYPES : CompatibleApi.REGISTRY.mediaTypes());
        Function<JsonNode, Object> handler =
                body -> route.handler().apply(new RegistryCall(request, match.pathParameters(), body));
        Object answer = operation.method().equals("POST") || operation.method().equals("PUT")
                ? withBody(request, operation.id().equals(IMPORT) ? IMPORT_FACTOR : 1, handler)
                : handler.apply(JSON.missingNode());
        response.header(HeaderNames.CONTENT_TYPE, type.equals("text/plain") ? "text/plain; charset=utf-8" : type);
        response.header(HeaderNames.CACHE_CONTROL, "no-store");
        try {
            if (answer instanceof Iterator<?> items) {
                JSON.writeValue(response.outputStream(), items);
                return;
            }
            byte[] bytes = answer instanceof String text
                    ? text.getBytes(StandardCharsets.UTF_8)
                    : JSON.writeValueAsBytes(answer);
            AdmissionLimit memory = data.admission().bodies();
            // a change is already made, and must be answered
            if (operation.method().equals("GET")) {
                memory.acquire(bytes.length);
            } else {
                memory.forceAcquire(bytes.length);
            }
            try {
                response.send(bytes);
            } finally {
                memory.release(bytes.length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Object withBody(ServerRequest request, int factor, Function<JsonNode, Object> handler) {
        String type = MediaTypes.withoutParameters(request.headers());
        if (!type.isEmpty()
                && !type.equals("application/octet-stream")
                && !CompatibleApi.REGISTRY.mediaTypes().contains(type)) {
            throw new ProblemException(
                    Fault.UNSUPPORTED_MEDIA_TYPE,
                    "The Content-Type must be one of " + String.join(", ", CompatibleApi.REGISTRY.mediaTypes()) + ".");
        }
        AdmissionLimit memory = data.admission().bodies();
        try (RequestBody body = RequestBody.read(request, factor * MAX_BODY_BYTES, memory)) {
            long copies = Math.min((long) COPIES * body.length(), memory.limit() / 2);
            memory.acquire(copies);
            try {
                return handler.apply(object(body, factor));
            } finally {
                memory.release(copies);
            }
        }
    }

    private static JsonNode object(RequestBody body, int factor) {
        try {
            if ((factor == 1 ? JSON : IMPORT_JSON).readTree(body.array(), 0, body.length())
                    instanceof ObjectNode object) {
                return object;
            }
            throw new RegistryError(422, "The body must be a JSON object.");
        } catch (StreamConstraintsException e) {
            throw RegistryError.overLimit("Outside the schema text, a body may have at most " + factor * MAX_TOKENS
                    + " JSON tokens of ordinary length, nested at most " + ParsedSchema.MAX_DEPTH + " deep.");
        } catch (IOException e) {
            String place = e instanceof JsonProcessingException json && json.getLocation() != null
                    ? " at line " + json.getLocation().getLineNr() + ", column "
                            + json.getLocation().getColumnNr()
                    : "";
            throw new RegistryError(400, "The body is not valid JSON" + place + ".");
        }
    }
}
