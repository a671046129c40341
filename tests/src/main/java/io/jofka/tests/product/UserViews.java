package io.jofka.tests.product;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.product.clients.DailySchedule;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads every {@code GET} operation of the OpenAPI document before and after an action, and compares the responses without
 * the model. {@code may-differ.txt} lists the exceptions, so a new operation or field must stay the same until it is listed.
 */
final class UserViews {
    /** A line of that table. */
    private record Exemption(Pattern operation, Pattern field, List<String> causes) {
        boolean applies(String operationId, String pointer, Set<String> present) {
            return operation.matcher(operationId).matches()
                    && field.matcher(pointer).matches()
                    && causes.stream().anyMatch(present::contains);
        }
    }

    private static final List<Exemption> EXEMPTIONS = readTable();
    private static final String NOT_READ = "unread";
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Map<String, List<String>> NAMES = Map.of(
            "topic", List.of("a", "b"),
            "partition", List.of("0"),
            "offset", List.of("0"),
            "group", List.of("early", "late"),
            "member", List.of("member"),
            "name", List.of("retention.ms"),
            "queue", List.of("q1"),
            "transaction", List.of("t1"),
            "user", List.of(Site.USER));
    private static final Map<String, String> QUERIES =
            Map.of("readLatest", "?key=k1&isolation=readCommitted", "saveFile", "?isolation=readCommitted");
    private static final Map<String, String> PATHS = new ConcurrentHashMap<>();

    private UserViews() {}

    private static List<Exemption> readTable() {
        try {
            return Files.readAllLines(Folders.root().resolve("tests/src/main/resources/product/may-differ.txt"))
                    .stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split("\\s+", -1))
                    .map(cells -> new Exemption(
                            Pattern.compile(cells[0]), Pattern.compile(cells[1]), List.of(cells[2].split(",", -1))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void checkUnchanged(World world, String verb, Runnable action) {
        Set<String> causes = new HashSet<>(Set.of("always", verb));
        if (world.model().topics().stream().anyMatch(TopicFacts::isBeingCleaned)) {
            causes.add("cleanup");
        }
        if (world.hasTwoSites()) {
            causes.add("sites");
        }
        if (world.site().members().size() > 1) {
            causes.add("cluster");
        }
        if (world.calendar().millis() - System.currentTimeMillis()
                > Duration.ofMinutes(1).toMillis()) {
            causes.add("time");
        }
        if (world.api().get("/queues").findValues("locked").stream().anyMatch(locked -> locked.asInt() > 0)) {
            causes.add("locks");
        }
        world.site().settle();
        world.clients(DailySchedule.class).forEach(DailySchedule::check);
        world.model().topics().forEach(topic -> RestReads.awaitEndedTransactions(world, topic));
        world.site()
                .repeatUntil(
                        () -> "transactions do not complete: " + world.api().get("/transactions"),
                        () -> world.api().get("/transactions").findValuesAsText("state").stream()
                                .noneMatch(state -> state.startsWith("prepare")));
        Map<String, String> before = readAtRest(world, causes);
        action.run();
        world.site().settle();
        // views that are collected from all nodes take a moment to fill
        List<String> differences = new ArrayList<>();
        world.site().eventually(Rule.UNCHANGED, () -> String.join("\n", differences), () -> {
            differences.clear();
            differences.addAll(differences(before, read(world, causes)));
            return differences.isEmpty();
        });
    }

    /** Earlier steps may still have effects, such as a rebalance, so it reads until nothing changes. */
    private static Map<String, String> readAtRest(World world, Set<String> causes) {
        Map<String, String> last = new TreeMap<>(read(world, causes));
        List<String> differences = new ArrayList<>();
        world.site().eventually(Rule.UNCHANGED, () -> "without any action, " + String.join("\n", differences), () -> {
            Map<String, String> next = read(world, causes);
            differences.clear();
            differences.addAll(differences(last, next));
            last.clear();
            last.putAll(next);
            return differences.isEmpty();
        });
        return last;
    }

    private static List<String> differences(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(field -> !Objects.equals(before.get(field), after.get(field)))
                .map(field -> field + " was " + before.get(field) + " and is " + after.get(field))
                .toList();
    }

    private static synchronized Map<String, String> paths(World world) {
        if (PATHS.isEmpty()) {
            Request document = Request.get("//openapi").withHeader("Accept", "application/json");
            world.api().send(document).orFail().path("paths").forEachEntry((path, item) -> {
                if (item.has("get")) {
                    PATHS.put(item.at("/get/operationId").asText(), path);
                }
            });
        }
        return PATHS;
    }

    /** All fields that must not change, by their operation, path and JSON pointer. */
    private static Map<String, String> read(World world, Set<String> causes) {
        Map<String, String> fields = new TreeMap<>();
        String cluster =
                world.api().get("//v3/clusters").at("/data/0/cluster_id").asText();
        paths(world).forEach((operation, template) -> {
            if (isExempt(operation, "", Set.of(NOT_READ))) {
                return;
            }
            for (String path : fill(template.replace("{cluster}", cluster))) {
                Response response = world.api().send(Request.get("/" + path + QUERIES.getOrDefault(operation, "")));
                JsonNode body = response.isOk() ? response.json() : Rest.JSON.valueToTree(response.status());
                flatten("", body, (pointer, value) -> {
                    if (!isExempt(operation, pointer, causes)) {
                        fields.put(operation + " " + path + " " + pointer, value);
                    }
                });
            }
        });
        return fields;
    }

    private static boolean isExempt(String operation, String pointer, Set<String> causes) {
        return EXEMPTIONS.stream().anyMatch(exemption -> exemption.applies(operation, pointer, causes));
    }

    /** A variable without a name in plans becomes 1, which names the first node, version or nothing. */
    private static List<String> fill(String template) {
        Matcher variable = VARIABLE.matcher(template);
        if (!variable.find()) {
            return List.of(template);
        }
        return NAMES.getOrDefault(variable.group(1), List.of("1")).stream()
                .flatMap(name -> fill(template.replace(variable.group(), name)).stream())
                .toList();
    }

    /** Items that have a name or an address are found by it, so that their order does not matter. */
    private static void flatten(String pointer, JsonNode json, BiConsumer<String, String> fields) {
        if (json.isObject()) {
            json.forEachEntry((name, value) -> flatten(pointer + "/" + name, value, fields));
        } else if (json.isArray()) {
            for (int i = 0; i < json.size(); i++) {
                JsonNode item = json.get(i);
                String name = Stream.of(
                                "name",
                                "topic_name",
                                "partition_id",
                                "broker_id",
                                "transaction",
                                "topic",
                                "partition",
                                "offset")
                        .filter(key -> item.path(key).isValueNode())
                        .map(key -> item.path(key).asText())
                        .collect(Collectors.joining(":"));
                flatten(pointer + "/" + (name.isEmpty() ? "" + i : name), item, fields);
            }
        } else {
            String text = json.toString();
            fields.accept(pointer, text.length() < 200 ? text : text.substring(0, 100) + "... " + text.hashCode());
        }
    }
}
