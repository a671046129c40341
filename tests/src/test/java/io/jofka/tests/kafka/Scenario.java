package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Requests that are sent to Kafka and to a node, once for each version.
 *
 * @param versions the APIs whose version changes from run to run
 * @param alone whether it changes or reads what all scenarios share
 * @param checksum of all lines that affect the answers
 */
record Scenario(String title, Map<ApiKeys, Versions> versions, boolean alone, List<Step> steps, String checksum) {
    sealed interface Step {
        /** File and line. */
        String place();
    }

    /** Creates a topic and waits until its partitions have leaders. */
    record Topic(String place, String name, int partitions, JsonNode configs) implements Step {}

    /** Reads the answer to an earlier request with {@link Mode#LATER}. */
    record Await(String place, String name) implements Step {}

    /**
     * @param name by which later steps refer to the answer; may be empty
     * @param version -1 for that of the run
     */
    record Request(
            String place, String name, ApiKeys api, int version, String connection, JsonNode body, Options options)
            implements Step {}

    /** @param text what {@link Mode#UNTIL} and {@link Mode#WHILE} look for in the answer */
    record Options(Mode mode, String text, List<IntendedDifference> differences) {}

    enum Mode {
        ONCE,
        LATER,
        UNANSWERED,
        UNTIL,
        WHILE
    }

    int runs() {
        return versions.values().stream()
                .mapToInt(range -> range.last() - range.first() + 1)
                .max()
                .orElse(1);
    }

    /** Runs count from 0. An API with fewer versions than there are runs stays at its last one. */
    int version(Request request, int run) {
        Versions range = versions.get(request.api());
        if (request.version() >= 0) {
            return request.version();
        }
        return range == null ? request.api().latestVersion(false) : Math.min(range.first() + run, range.last());
    }

    /** The requests by the index of their step. */
    Map<Integer, Request> requests() {
        Map<Integer, Request> requests = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof Request request) {
                requests.put(i, request);
            }
        }
        return requests;
    }

    Stream<IntendedDifference> differences() {
        return requests().values().stream().flatMap(request -> request.options().differences().stream());
    }
}
