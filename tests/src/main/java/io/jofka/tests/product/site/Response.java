package io.jofka.tests.product.site;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.model.Rule;

/**
 * The response to a request.
 *
 * @param status 0 if none came
 * @param wasRepeated whether an earlier attempt may have had an effect
 */
public record Response(Request request, int status, JsonNode json, boolean wasRepeated) {
    public boolean isOk() {
        return status / 100 == 2;
    }

    /** The last part of the problem's type; empty if it is no problem. */
    public String problem() {
        return isOk() ? "" : json.path("type").asText().replaceAll(".*/", "");
    }

    /** Whether the API asks the client to send the request again. */
    public boolean isTransient() {
        return status == 0
                || status == 503
                || json.path("retriable").asBoolean()
                || json.path("results").findValues("retriable").stream().anyMatch(JsonNode::asBoolean);
    }

    public JsonNode orFail() {
        expect(true, "");
        return json;
    }

    /** Checks that the request has succeeded if it should, and otherwise has a problem of these types. */
    public void expect(boolean succeeds, String problems) {
        Rule.ANSWER.check(
                succeeds ? isOk() : !isOk() && problem().matches(problems),
                () -> "expected " + (succeeds ? "success" : problems) + " for " + this);
    }

    /** The same for a change whose repeat gets these problems, such as a deletion. */
    public void expectOnce(boolean succeeds, String problems) {
        expect(succeeds && (isOk() || !wasRepeated), problems);
    }

    @Override
    public String toString() {
        return request + " -> " + status + " " + json;
    }
}
