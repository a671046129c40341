package io.jofka.node.rest;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.OpenApiContract.Operation;
import io.jofka.node.rest.OpenApiContract.Template;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the OpenAPI document says about the method and path of a request. Rights, handler and errors all follow from it. Immutable. */
public final class OperationMatch {
    private final Template template;
    private final Optional<Operation> operation;
    private final String[] segments;

    OperationMatch(Template template, String method, String[] segments) {
        this.template = template;
        this.operation = Optional.ofNullable(template.byMethod().get(method));
        this.segments = segments;
    }

    /** Matches a request on the first call, which must follow {@link RequestFilter}, and keeps the result in its context. */
    public static OperationMatch of(ServerRequest request) {
        return request.context().get(OperationMatch.class).orElseGet(() -> {
            OperationMatch match = OpenApiContract.get()
                    .match(
                            request.prologue().method().text(),
                            request.prologue().uriPath().rawPath());
            request.context().register(match);
            return match;
        });
    }

    /** Empty if the path is unknown, or does not support the method. */
    public Optional<Operation> operation() {
        return operation;
    }

    /** The operations of the path with any method. */
    public Collection<Operation> operationsOfPath() {
        return template.byMethod().values();
    }

    /** The methods of the path, sorted; empty if the path is unknown. */
    public List<String> methods() {
        return List.copyOf(template.byMethod().keySet());
    }

    /** The decoded path parameters, by their names without braces. */
    public Map<String, String> pathParameters() {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < template.segments().size(); i++) {
            String segment = template.segments().get(i);
            if (Template.isParameter(segment)) {
                values.put(segment.substring(1, segment.length() - 1), decode(segments[i]));
            }
        }
        return values;
    }

    private static String decode(String segment) {
        if (segment.indexOf('%') < 0) {
            return segment;
        }
        try {
            return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException badEncoding) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The path is not percent-encoded UTF-8.");
        }
    }
}
