package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/** Whether an answer is one that the document gives for the request. */
final class AnswerCheck {
    /** Codes of a refusal that says the request itself cannot be understood. */
    private static final Set<String> NOT_UNDERSTOOD =
            Set.of("MALFORMED_REQUEST", "UNSUPPORTED_MEDIA_TYPE", "NOT_ACCEPTABLE", "METHOD_NOT_ALLOWED");

    private final ContractDocument document;

    AnswerCheck(ContractDocument document) {
        this.document = document;
    }

    /** An answer; of an endless stream only its head. */
    record Answer(int status, String type, byte[] body) {
        JsonNode json() {
            try {
                return Rest.JSON.readTree(body);
            } catch (IOException e) {
                return Rest.JSON.missingNode();
            }
        }

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /** The first thing that is wrong. */
    Optional<String> fault(Call call, Answer answer) {
        int status = answer.status();
        String code = answer.json().path("code").asText();
        if (status == 501 && (call.operation().planned() || code.equals("FEATURE_OFF"))) {
            return content(call, answer);
        }
        if (status >= 500 && !(status == 503 && answer.json().path("retriable").asBoolean())) {
            return Optional.of("status " + status + " " + code);
        }
        if (status < 300 && !call.wrong().isEmpty()) {
            return Optional.of("a wrong request is answered " + status);
        }
        // with a schema, a raw body must be JSON, which the document cannot express
        boolean typedBytes =
                call.operation().id().equals("produceBytes") && call.target().matches(".*(SchemaId|Message)=.*");
        if (call.wrong().isEmpty() && !typedBytes && NOT_UNDERSTOOD.contains(code)) {
            return Optional.of("a right request is refused: " + code);
        }
        return content(call, answer);
    }

    private Optional<String> content(Call call, Answer answer) {
        JsonNode responses = call.operation().node().path("responses");
        JsonNode response = responses.path(Integer.toString(answer.status()));
        if (response.isMissingNode() && answer.status() < 400) {
            return Optional.of("status " + answer.status() + " is not in the document");
        }
        JsonNode content = document.resolve(response.isMissingNode() ? responses.path("default") : response)
                .path("content");
        if (content.isMissingNode()) {
            return answer.body().length == 0 ? Optional.empty() : Optional.of("a body where there is none");
        }
        JsonNode media = content.path(answer.type());
        if (media.isMissingNode()) {
            return Optional.of("type '" + answer.type() + "' of " + answer.status() + " is not in the document");
        }
        if (answer.type().endsWith("ndjson")) {
            return answer.text()
                    .lines()
                    .map(line -> line(media, line))
                    .flatMap(Optional::stream)
                    .findFirst();
        }
        return answer.type().endsWith("json") ? value(media.path("schema"), answer.json()) : Optional.empty();
    }

    /** A line of a stream is an item, a gap, or the end. */
    private Optional<String> line(JsonNode media, String line) {
        JsonNode value = new Answer(200, "", line.getBytes(StandardCharsets.UTF_8)).json();
        if (value.has("lagged")
                || (media.has("x-end-schema")
                        && value(media.path("x-end-schema"), value).isEmpty())) {
            return Optional.empty();
        }
        return value(media.path("x-item-schema"), value);
    }

    private Optional<String> value(JsonNode schema, JsonNode value) {
        return document.violations(schema, value).stream().findFirst().map(Object::toString);
    }
}
