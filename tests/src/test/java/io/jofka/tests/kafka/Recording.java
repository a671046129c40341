package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Kafka's answers to the scenarios of one file. Consecutive runs with the same answer share a line. */
final class Recording {
    private static final Pattern ANSWER = Pattern.compile("(\\d+) \\w+ v[\\d-]+ runs ([\\d-]+): (.*)");

    private final ScenarioFile file;
    private final Path path;
    /** The lines of each scenario by its heading, which has the checksum. */
    private final Map<String, List<String>> sections = new HashMap<>();

    Recording(ScenarioFile file) {
        this.file = file;
        this.path = ScenarioFile.FOLDER.resolve("recorded").resolve(file.name());
        try {
            List<String> section = new ArrayList<>();
            for (String line : Files.exists(path) ? Files.readAllLines(path) : List.<String>of()) {
                if (line.startsWith("scenario ")) {
                    section = new ArrayList<>();
                    sections.put(line, section);
                } else if (!line.isEmpty()) {
                    section.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String heading(Scenario scenario) {
        return "scenario " + scenario.title() + " [" + scenario.checksum() + "]";
    }

    /** The answers of each run by step; empty if the scenario is new or has changed. */
    Optional<List<Map<Integer, JsonNode>>> answers(Scenario scenario) {
        return Optional.ofNullable(sections.get(heading(scenario))).map(lines -> {
            List<Map<Integer, JsonNode>> runs = new ArrayList<>();
            for (int run = 0; run < scenario.runs(); run++) {
                Map<Integer, JsonNode> answers = new TreeMap<>();
                for (String line : lines) {
                    Matcher answer = ANSWER.matcher(line);
                    if (!answer.matches()) {
                        throw new IllegalStateException(path + ": cannot read " + line);
                    }
                    if (Versions.parse(answer.group(2)).contains(run + 1)) {
                        answers.put(Integer.parseInt(answer.group(1)) - 1, Json.read(answer.group(3)));
                    }
                }
                runs.add(answers);
            }
            return runs;
        });
    }

    void put(Scenario scenario, List<Map<Integer, JsonNode>> runs) {
        List<String> lines = new ArrayList<>();
        scenario.requests().forEach((step, request) -> {
            int first = 0;
            for (int run = 0; run < runs.size(); run++) {
                JsonNode answer = runs.get(run).get(step);
                if (answer != null
                        && (run + 1 == runs.size()
                                || !answer.equals(runs.get(run + 1).get(step)))) {
                    lines.add("%d %s v%s runs %s: %s"
                            .formatted(
                                    step + 1,
                                    request.api().name,
                                    new Versions(scenario.version(request, first), scenario.version(request, run)),
                                    new Versions(first + 1, run + 1),
                                    Json.text(answer)));
                    first = run + 1;
                }
            }
        });
        sections.put(heading(scenario), lines);
    }

    void save() {
        List<String> lines = new ArrayList<>();
        for (Scenario scenario : file.scenarios()) {
            List<String> section = sections.get(heading(scenario));
            if (section != null) {
                lines.addAll(lines.isEmpty() ? List.of(heading(scenario)) : List.of("", heading(scenario)));
                lines.addAll(section);
            }
        }
        try {
            Files.createDirectories(path.getParent());
            Files.write(path, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
