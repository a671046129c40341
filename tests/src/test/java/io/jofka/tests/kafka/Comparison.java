package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.kafka.Scenario.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the differences between Kafka's answers to a scenario and those of a node. */
final class Comparison {
    private Comparison() {}

    /** One text for each difference that is not intended, and for each intended one that does not occur. */
    static List<String> faults(
            Scenario scenario, List<Map<Integer, JsonNode>> kafka, List<Map<Integer, JsonNode>> node) {
        Map<String, Set<Integer>> versionsByFault = new LinkedHashMap<>();
        Set<Request> differing = new HashSet<>();
        scenario.requests().forEach((step, request) -> {
            for (int run = 0; run < scenario.runs(); run++) {
                JsonNode expected = kafka.get(run).get(step);
                JsonNode given = node.get(run).get(step);
                if (expected == null || given == null || given.has(ScenarioRun.FAILED)) {
                    continue;
                }
                // numbers are compared as they are recorded, whatever their width
                JsonNode actual = Json.read(Json.text(given));
                if (!expected.equals(actual)) {
                    differing.add(request);
                    for (String fault : unintended(request, expected, actual)) {
                        versionsByFault
                                .computeIfAbsent(
                                        request.place() + " " + request.api().name + fault, _ -> new TreeSet<>())
                                .add(scenario.version(request, run));
                    }
                }
            }
        });
        List<String> faults = new ArrayList<>();
        versionsByFault.forEach((fault, versions) -> faults.add(fault + " in versions " + versions));
        faults.addAll(failedSteps(scenario, node));
        for (Request request : scenario.requests().values()) {
            if (faults.isEmpty() && !request.options().differences().isEmpty() && !differing.contains(request)) {
                faults.add(request.place() + ": the answer is Kafka's; remove 'differs'");
            }
        }
        return faults;
    }

    static Set<String> failedSteps(Scenario scenario, List<Map<Integer, JsonNode>> runs) {
        Set<String> failures = new LinkedHashSet<>();
        runs.forEach(run -> run.forEach((step, answer) -> {
            if (answer.has(ScenarioRun.FAILED)) {
                failures.add(scenario.steps().get(step).place() + ": "
                        + answer.path(ScenarioRun.FAILED).asText());
            }
        }));
        return failures;
    }

    private static List<String> unintended(Request request, JsonNode kafka, JsonNode node) {
        List<String> faults = new ArrayList<>();
        JsonNode expected = kafka;
        JsonNode actual = node;
        for (IntendedDifference difference : request.options().differences()) {
            if (!difference.holdsFor(node)) {
                faults.add(": expected " + difference.fields() + ", Jofka " + Json.text(node));
            }
            expected = difference.mask(expected);
            actual = difference.mask(actual);
        }
        describe(" ", expected, actual, faults);
        return faults;
    }

    private static void describe(String path, JsonNode kafka, JsonNode node, List<String> into) {
        if (kafka.equals(node)) {
            return;
        }
        boolean closed = kafka.has(RawConnection.CLOSED) || node.has(RawConnection.CLOSED);
        if (kafka.isObject() && node.isObject() && !closed) {
            Set<String> names = new LinkedHashSet<>();
            kafka.fieldNames().forEachRemaining(names::add);
            node.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> describe(path + "/" + name, kafka.path(name), node.path(name), into));
        } else if (kafka.isArray() && node.isArray()) {
            List<String> ofKafka = without(kafka, node);
            List<String> ofNode = without(node, kafka);
            if (ofKafka.size() == 1 && ofNode.size() == 1) {
                describe(path + "/*", Json.read(ofKafka.getFirst()), Json.read(ofNode.getFirst()), into);
            } else if (ofKafka.isEmpty() && ofNode.isEmpty()) {
                into.add(path + ": the order differs: Kafka " + text(kafka) + ", Jofka " + text(node));
            } else {
                into.add(path + ": only Kafka " + ofKafka + ", only Jofka " + ofNode);
            }
        } else {
            into.add(path + ": Kafka " + text(kafka) + ", Jofka " + text(node));
        }
    }

    private static List<String> without(JsonNode array, JsonNode other) {
        List<String> rest = new ArrayList<>(array.valueStream().map(Json::text).toList());
        other.forEach(element -> rest.remove(Json.text(element)));
        return rest;
    }

    private static String text(JsonNode value) {
        return value.isMissingNode() ? "(default)" : Json.text(value);
    }
}
