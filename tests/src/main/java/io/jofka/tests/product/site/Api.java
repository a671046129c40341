package io.jofka.tests.product.site;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.product.model.Rule;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Calls the nodes of a site in turn, and reads its own changes as the API describes. */
public final class Api {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Site site;
    private final Transcript transcript;
    private final AtomicLong metadataIndex = new AtomicLong();
    private final Map<Integer, Rest> clients = new ConcurrentHashMap<>();
    private int calls;

    Api(Site site, Transcript transcript) {
        this.site = site;
        this.transcript = transcript;
    }

    /** Repeats a request until it has a definite response. Faults that keep it from one for too long are healed. */
    public Response send(Request request) {
        List<Response> responses = new ArrayList<>();
        site.repeatUntil(() -> String.valueOf(responses.getLast()), () -> {
            responses.add(sendOnce(request));
            return !responses.getLast().isTransient();
        });
        Response last = responses.getLast();
        return new Response(request, last.status(), last.json(), responses.size() > 1);
    }

    /** The same for a change that a late attempt would make again. It waits until none can be under way. */
    public Response change(Request request) {
        Response response = send(request);
        if (response.wasRepeated()) {
            site.settle();
        }
        return response;
    }

    public JsonNode get(String path) {
        return send(Request.get(path)).orFail();
    }

    public Response sendOnce(Request request) {
        List<Integer> nodes = site.reachableNodes();
        int node = nodes.get(calls++ % nodes.size());
        Response response = site.await(request.toString(), () -> sendTo(node, request));
        transcript.add("  " + site.name() + " site, node " + node + ": " + response);
        return response;
    }

    /** One attempt at one node, which heals nothing. Thread-safe. */
    public Response sendTo(int node, Request request) {
        Map<String, String> headers = new HashMap<>(request.headers());
        byte[] login = (request.user() + ":" + Site.PASSWORD).getBytes(StandardCharsets.UTF_8);
        headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        headers.put("Jofka-Min-Metadata-Index", Long.toString(metadataIndex.get()));
        request.json().ifPresent(_ -> headers.put("Content-Type", "application/json"));
        Rest client = clients.computeIfAbsent(node, _ -> new Rest(site.restUri(node), TIMEOUT));
        Rest.Answer answer;
        try {
            answer = client.send(
                    request.method(),
                    request.path(),
                    request.json().map(BodyPublishers::ofString).orElse(BodyPublishers.noBody()),
                    headers);
        } catch (UncheckedIOException e) {
            return new Response(request, 0, Rest.JSON.valueToTree(e.toString()), false);
        }
        answer.header("Jofka-Metadata-Index")
                .ifPresent(index -> metadataIndex.accumulateAndGet(Long.parseLong(index), Math::max));
        // like Confluent's, the registry gives the bare text of a schema in any language a JSON type
        boolean isSchemaText = answer.status() == 200 && request.path().endsWith("/schema");
        boolean isJson =
                !isSchemaText && answer.header("Content-Type").orElse("").contains("json");
        Response response = new Response(
                request, answer.status(), isJson ? answer.json() : Rest.JSON.valueToTree(answer.text()), false);
        Rule.HEALTH.check(answer.status() != 500, response::toString);
        return response;
    }

    void close() {
        clients.values().forEach(Rest::close);
    }
}
