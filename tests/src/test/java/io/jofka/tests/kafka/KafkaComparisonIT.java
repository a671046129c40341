package io.jofka.tests.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A node answers the scenarios in {@code src/test/resources/kafka} as Apache Kafka did when they were recorded. */
final class KafkaComparisonIT {
    /** {@code changed} or {@code all}: first records these scenarios with a real Kafka. */
    private static final String RECORD = System.getProperty("record", "");
    /** A regular expression for the names of the files to play. */
    private static final String FILES = System.getProperty("scenarios", ".*");

    private static final Map<String, String> KAFKA = Map.of(
            "offsets.topic.num.partitions",
            "1",
            "transaction.state.log.num.partitions",
            "1",
            "group.initial.rebalance.delay.ms",
            "0",
            "group.streams.initial.rebalance.delay.ms",
            "0",
            "group.consumer.assignment.interval.ms",
            "0",
            "group.streams.assignment.interval.ms",
            "0",
            "group.consumer.assignor.offload.enable",
            "false",
            "group.streams.assignor.offload.enable",
            "false");

    @TestFactory
    Stream<DynamicTest> theNodeAnswersAsKafkaDoes() {
        assertThat("-Drecord", RECORD, oneOf("", "changed", "all"));
        List<ScenarioFile> files = ScenarioFile.all().stream()
                .filter(file -> file.name().matches("(" + FILES + ")\\.txt"))
                .toList();
        assertThat("files that match " + FILES, files, not(empty()));
        return files.stream()
                .collect(Collectors.groupingBy(ScenarioFile::settings, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(KafkaComparisonIT::compare);
    }

    /** @param files with the same settings */
    private static Stream<DynamicTest> compare(List<ScenarioFile> files) {
        List<DynamicTest> tests = new ArrayList<>();
        if (!RECORD.isEmpty()) {
            tests.add(test("recording", record(files)));
        }
        NodeOptions options = NodeOptions.fresh("comparison").withProperty("jofka.groups.partitions", "1");
        for (var setting : files.getFirst().settings().jofka().entrySet()) {
            options = options.withProperty(
                    setting.getKey(),
                    setting.getValue()
                            .replace("$FOLDER", ScenarioFile.FOLDER.toString())
                            .replace("$PORT", Integer.toString(options.kafkaPort())));
        }
        try (TestNode node = TestNode.start(options)) {
            var answers = ScenarioPlayer.play(
                    files.stream().flatMap(file -> file.scenarios().stream()).toList(), node.kafka());
            for (ScenarioFile file : files) {
                Recording recording = new Recording(file);
                file.scenarios()
                        .forEach(scenario -> tests.add(test(
                                file.name() + ": " + scenario.title(),
                                recording
                                        .answers(scenario)
                                        .map(kafka -> Comparison.faults(
                                                scenario, kafka, answers.getOrDefault(scenario, List.of())))
                                        .orElse(List.of("Kafka's answers are missing: run with -Drecord=changed")))));
            }
        }
        return tests.stream();
    }

    private static DynamicTest test(String name, List<String> faults) {
        return DynamicTest.dynamicTest(
                name, () -> assertThat(name + "\n" + String.join("\n", faults), faults.isEmpty()));
    }

    /** Plays each scenario twice, and keeps the answers only if they are the same. Returns what was not kept. */
    private static List<String> record(List<ScenarioFile> files) {
        List<Scenario> due = new ArrayList<>();
        for (ScenarioFile file : files) {
            Recording recording = new Recording(file);
            file.scenarios().stream()
                    .filter(scenario ->
                            RECORD.equals("all") || recording.answers(scenario).isEmpty())
                    .forEach(due::add);
        }
        if (due.isEmpty()) {
            return List.of();
        }
        Map<String, String> settings = new HashMap<>(KAFKA);
        settings.putAll(files.getFirst().settings().kafka());
        List<String> faults = new ArrayList<>();
        try (KafkaNode kafka = KafkaNode.startQuickly(settings)) {
            var first = ScenarioPlayer.play(due, kafka.kafka());
            var second = ScenarioPlayer.play(due, kafka.kafka());
            for (ScenarioFile file : files) {
                Recording recording = new Recording(file);
                for (Scenario scenario : file.scenarios()) {
                    var runs = first.get(scenario);
                    if (runs != null) {
                        List<String> found = unstable(scenario, runs, second.getOrDefault(scenario, List.of()));
                        faults.addAll(found);
                        if (found.isEmpty()) {
                            recording.put(scenario, runs);
                        }
                    }
                }
                recording.save();
            }
        }
        return faults;
    }

    private static List<String> unstable(
            Scenario scenario, List<Map<Integer, JsonNode>> first, List<Map<Integer, JsonNode>> second) {
        List<String> faults = new ArrayList<>(Comparison.failedSteps(scenario, first));
        for (int run = 0; run < first.size() && faults.isEmpty(); run++) {
            Map<Integer, JsonNode> other = second.get(run);
            first.get(run).forEach((step, answer) -> {
                if (faults.isEmpty() && !answer.equals(other.get(step))) {
                    faults.add(scenario.steps().get(step).place() + ": Kafka's answer varies: " + Json.text(answer)
                            + ", then " + other.get(step));
                }
            });
        }
        return faults;
    }
}
