package io.jofka.tests.contract;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A request of an operation.
 *
 * @param type media type of the body; empty without one
 * @param accept the header {@code Accept}; empty without one
 */
record Call(ContractDocument.Operation operation, List<Argument> arguments, String type, byte[] body, String accept) {
    Call {
        arguments = List.copyOf(arguments);
    }

    /** @param in {@code path}, {@code query} or {@code header} */
    record Argument(String in, String name, String value) {}

    /** A request without arguments and body. The registry would respond in a media type of its own if it were not asked. */
    static Call of(ContractDocument.Operation operation) {
        String accept = operation.isRegistry()
                ? operation.node().at("/responses/200/content").fieldNames().next() + ", application/json;q=0.5"
                : "";
        return new Call(operation, List.of(), "", new byte[0], accept);
    }

    /** Sets a parameter of the operation. An empty or dot segment would address another resource, and becomes an underscore. */
    Call with(String name, String value) {
        String in = operation
                .parameter(name)
                .orElseThrow(() -> new AssertionError(operation.id() + " has no parameter " + name))
                .path("in")
                .asText();
        List<Argument> others =
                arguments.stream().filter(given -> !given.name().equals(name)).toList();
        // HTTP cannot carry other characters in a header, nor spaces around its value
        String sent = in.equals("header") ? value.replaceAll("[^ -~]", "?").strip() : value;
        return new Call(operation, others, type, body, accept)
                .plus(new Argument(in, name, in.equals("path") && sent.matches("\\.{0,2}") ? "_" : sent));
    }

    /** Adds an argument, even an unknown or repeated one. */
    Call plus(Argument argument) {
        List<Argument> all = new ArrayList<>(arguments);
        all.add(argument);
        return new Call(operation, all, type, body, accept);
    }

    Call withBody(String otherType, byte[] otherBody) {
        return new Call(operation, arguments, otherType, otherBody, accept);
    }

    Call withBody(String text) {
        return withBody(type, text.getBytes(StandardCharsets.UTF_8));
    }

    Call accepting(String types) {
        return new Call(operation, arguments, type, body, types);
    }

    Optional<String> argument(String name) {
        return arguments.stream()
                .filter(given -> given.name().equals(name))
                .map(Argument::value)
                .findFirst();
    }

    List<Argument> in(String place) {
        return arguments.stream().filter(given -> given.in().equals(place)).toList();
    }

    List<Argument> headers() {
        List<Argument> headers = new ArrayList<>(in("header"));
        if (!type.isEmpty()) {
            headers.add(new Argument("header", "Content-Type", type));
        }
        if (!accept.isEmpty()) {
            headers.add(new Argument("header", "Accept", accept));
        }
        return headers;
    }

    /** Path and query. */
    String target() {
        String path = operation.path();
        for (Argument segment : in("path")) {
            path = path.replace("{" + segment.name() + "}", encoded(segment.value()));
        }
        String query = in("query").stream()
                .map(given -> encoded(given.name()) + "=" + encoded(given.value()))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** To be repeated by hand. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("curl -X " + operation.method() + " '" + target() + "'");
        headers().forEach(header -> text.append(" -H '" + header.name() + ": " + header.value() + "'"));
        if (body.length > 0) {
            String shown = new String(body, StandardCharsets.UTF_8);
            text.append(" -d '").append(shown, 0, Math.min(600, shown.length())).append('\'');
        }
        return text.toString();
    }
}
