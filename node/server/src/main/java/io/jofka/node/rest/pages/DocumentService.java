package io.jofka.node.rest.pages;

import io.helidon.common.media.type.MediaType;
import io.helidon.common.media.type.MediaTypes;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Serves the OpenAPI document of an embedded node, which has no MicroProfile OpenAPI. Thread-safe; reads the document for each request. */
public final class DocumentService implements HttpService {
    private static final MediaType YAML = MediaTypes.create("application/vnd.oai.openapi");
    private static final int MAX_FORMAT = 8;

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::document);
    }

    /** Rejects a request with a problem, or passes it on to the service that has the document. */
    public static void requireKnownFormat(ServerRequest request, ServerResponse response) {
        var _ = wantsJson(request);
        response.next();
    }

    private static boolean wantsJson(ServerRequest request) {
        String format = Parameters.of(request)
                .text("format", MAX_FORMAT)
                .map(text -> text.toLowerCase(Locale.ROOT))
                .orElseGet(() -> accepted(request));
        boolean json = format.equals("json");
        if (!json && !format.equals("yaml")) {
            throw ProblemException.parameter("format", "'format' must be json or yaml.");
        }
        return json;
    }

    private void document(ServerRequest request, ServerResponse response) {
        boolean json = wantsJson(request);
        response.header(HeaderNames.CONTENT_TYPE, json ? MediaTypes.APPLICATION_JSON.text() : YAML.text());
        response.send(json ? json() : yaml());
    }

    private static String accepted(ServerRequest request) {
        MediaType best = request.headers()
                .bestAccepted(YAML, MediaTypes.APPLICATION_JSON)
                .orElseThrow(() -> new ProblemException(
                        Fault.NOT_ACCEPTABLE,
                        "The document is available as " + YAML.text() + " and application/json."));
        return best.equals(YAML) ? "yaml" : "json";
    }

    private static byte[] yaml() {
        try (InputStream in = Objects.requireNonNull(
                DocumentService.class.getClassLoader().getResourceAsStream("META-INF/openapi.yaml"))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] json() {
        Object document = new Yaml(new LoaderOptions()).load(new String(yaml(), StandardCharsets.UTF_8));
        Jsonb jsonb = JsonbBuilder.create(new JsonbConfig().withNullValues(true));
        return jsonb.toJson(document).getBytes(StandardCharsets.UTF_8);
    }
}
