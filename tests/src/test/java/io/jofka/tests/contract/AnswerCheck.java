package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Whether an answer is one that the document gives for the request. */
final class AnswerCheck {
    /** Codes of a refusal that says the request itself cannot be understood. */
    private static final Set<String> NOT_UNDERSTOOD =
            Set.of("MALFORMED_REQUEST", "UNSUPPORTED_MEDIA_TYPE", "NOT_ACCEPTABLE", "METHOD_NOT_ALLOWED");

    private static final Set<Integer> NOT_UNDERSTOOD_STATUSES = Set.of(405, 406, 415);
    private static final Pattern JAVA_NAME = Pattern.compile("io\\.jofka|java\\.");

    private final ContractDocument document;

    AnswerCheck(ContractDocument document) {
        this.document = document;
    }

    /**
     * An answer; of an endless stream only its head.
     *
     * @param json the value of the body; a missing node if it is not JSON
     */
    record Answer(int status, String type, byte[] body, JsonNode json) {
        Answer(int status, String type, byte[] body) {
            this(status, type, body, type.endsWith("json") ? Flaw.json(body) : Rest.JSON.missingNode());
        }

        /** A record of the REST Proxy's v3 has its status in the body. */
        boolean succeeded() {
            return status < 300 && json.path("error_code").asInt(status) < 300;
        }

        String code() {
            return json.path("code").asText();
        }

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            String text = text();
            return status + " " + text.substring(0, Math.min(500, text.length()));
        }
    }

    /** The first thing that is wrong. */
    Optional<String> fault(Call call, Answer answer) {
        if (answer.status() >= 500 && !Unavailability.isCausedBy(call, answer)) {
            return Optional.of("status " + answer.status() + " " + answer.code());
        }
        List<Flaw> flaws = Flaw.of(document, call);
        for (Flaw flaw : flaws) {
            if (answer.succeeded() && !Tolerance.covers(call, flaw)) {
                return Optional.of("succeeds with " + flaw);
            }
        }
        if (flaws.isEmpty() && isNotUnderstood(call, answer) && !needsJsonAndHasNone(call)) {
            return Optional.of("a right request is rejected: " + answer.status() + " " + answer.code());
        }
        return content(call, answer);
    }

    private static boolean isNotUnderstood(Call call, Answer answer) {
        if (call.operation().isProxy()) {
            return NOT_UNDERSTOOD_STATUSES.contains(
                    answer.json().path("error_code").asInt());
        }
        return call.operation().isRegistry()
                ? NOT_UNDERSTOOD_STATUSES.contains(answer.status())
                : NOT_UNDERSTOOD.contains(answer.code());
    }

    /** What the document cannot express: each line of NDJSON must be JSON, and so must raw bytes that name a schema. */
    private static boolean needsJsonAndHasNone(Call call) {
        boolean namesSchema = call.argument("valueSchemaId")
                .or(() -> call.argument("valueMessage"))
                .isPresent();
        return (namesSchema || call.type().endsWith("ndjson"))
                && Flaw.json(call.body()).isMissingNode();
    }

    /** What is wrong with the status, the media type or the body. */
    Optional<String> content(Call call, Answer answer) {
        if (JAVA_NAME.matcher(answer.text()).find()) {
            return Optional.of("shows a Java name");
        }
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
        if (media.has("x-item-schema")) {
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
        JsonNode value = Flaw.json(line.getBytes(StandardCharsets.UTF_8));
        if (value.has("lagged")
                || (media.has("x-end-schema")
                        && value(media.path("x-end-schema"), value).isEmpty())) {
            return Optional.empty();
        }
        return value(media.path("x-item-schema"), value);
    }

    private Optional<String> value(JsonNode schema, JsonNode value) {
        return document.violations(schema, value).stream()
                .map(Object::toString)
                .findFirst()
                .or(() -> document.unknownMembers(schema, value).stream()
                        .map(place -> place + " is not in the document")
                        .findFirst());
    }
}
