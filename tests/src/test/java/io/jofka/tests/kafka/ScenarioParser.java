package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.kafka.Scenario.Mode;
import io.jofka.tests.kafka.Scenario.Options;
import io.jofka.tests.kafka.Scenario.Request;
import io.jofka.tests.kafka.Scenario.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Reads a file of scenarios. */
final class ScenarioParser {
    private static final Pattern REQUEST =
            Pattern.compile("(?:(\\w+) = )?([A-Z]\\w+)(?::(\\d+))?(?: on (\\w+))?(?: (\\{.*))?");
    private static final Pattern TOPIC = Pattern.compile("(\\w+) (\\d+)(?: (\\{.*))?");
    private static final Pattern DIFFERS = Pattern.compile("\"([^\"]+)\" (.+)");
    private static final Pattern VERSIONS = Pattern.compile("([A-Z]\\w+)(?: (\\d[\\d+-]*))?");
    /** A string, or a reference or name without quotes. */
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|([$@][\\w.+*-]*)");

    private final Map<String, String> kafka = new TreeMap<>();
    private final Map<String, String> jofka = new TreeMap<>();
    private final List<Scenario> scenarios = new ArrayList<>();
    private final Map<ApiKeys, Versions> versions = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<String> significant = new ArrayList<>();
    private String title = "";
    private boolean alone;

    private ScenarioParser() {}

    static ScenarioFile parse(String name, List<String> lines) {
        ScenarioParser parser = new ScenarioParser();
        int next = 0;
        while (next < lines.size()) {
            String place = name + ":" + (next + 1);
            StringBuilder line = new StringBuilder(lines.get(next++).strip());
            while (next < lines.size() && lines.get(next).startsWith("    ")) {
                line.append(' ').append(lines.get(next++).strip());
            }
            try {
                if (!line.isEmpty() && line.charAt(0) != '#') {
                    parser.line(place, line.toString());
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
            }
        }
        parser.endScenario();
        return new ScenarioFile(name, new ScenarioFile.Settings(parser.kafka, parser.jofka), parser.scenarios);
    }

    private void line(String place, String line) {
        String word = line.split(" ", 2)[0];
        String rest = line.substring(word.length()).strip();
        switch (rest.startsWith("= ") ? "" : word) {
            case "settings" -> Stream.of(kafka, jofka).forEach(settings -> settings(rest, settings));
            case "kafka-settings" -> settings(rest, kafka);
            case "jofka-settings" -> settings(rest, jofka);
            case "scenario" -> beginScenario(rest);
            case "versions" -> versions(rest);
            case "alone" -> alone = true;
            case "topic" -> {
                Matcher topic = match(TOPIC, rest);
                steps.add(new Scenario.Topic(
                        place, topic.group(1), Integer.parseInt(topic.group(2)), body(topic.group(3))));
            }
            case "await" -> steps.add(new Scenario.Await(place, rest));
            case "later", "unanswered", "until", "while", "differs" -> option(word, rest);
            default -> request(place, match(REQUEST, line));
        }
        if (!word.equals("differs") && !word.equals("scenario") && !title.isEmpty()) {
            significant.add(line);
        }
    }

    private static void settings(String pairs, Map<String, String> into) {
        Stream.of(pairs.split(" +")).map(pair -> pair.split("=", 2)).forEach(pair -> into.put(pair[0], pair[1]));
    }

    private void beginScenario(String next) {
        endScenario();
        if (scenarios.stream().anyMatch(scenario -> scenario.title().equals(next))) {
            throw new IllegalArgumentException("another scenario has this title");
        }
        title = next;
    }

    private void endScenario() {
        if (!title.isEmpty()) {
            String checksum = "%08x".formatted((kafka + " " + significant).hashCode());
            scenarios.add(new Scenario(title, new LinkedHashMap<>(versions), alone, List.copyOf(steps), checksum));
        }
        versions.clear();
        steps.clear();
        significant.clear();
        alone = false;
    }

    private void versions(String list) {
        for (String item : list.split(", *", -1)) {
            Matcher one = match(VERSIONS, item);
            ApiKeys api = api(one.group(1));
            Versions range = Versions.parse(Objects.requireNonNullElse(one.group(2), api.oldestVersion() + "+"));
            versions.put(api, new Versions(range.first(), Math.min(range.last(), api.latestVersion(false))));
        }
    }

    private void request(String place, Matcher line) {
        if (title.isEmpty()) {
            throw new IllegalArgumentException("a request must belong to a scenario");
        }
        steps.add(new Request(
                place,
                Objects.requireNonNullElse(line.group(1), ""),
                api(line.group(2)),
                line.group(3) == null ? -1 : Integer.parseInt(line.group(3)),
                Objects.requireNonNullElse(line.group(4), "main"),
                body(line.group(5)),
                new Options(Mode.ONCE, "", List.of())));
    }

    private void option(String word, String rest) {
        if (steps.isEmpty() || !(steps.removeLast() instanceof Request last)) {
            throw new IllegalArgumentException("'" + word + "' must follow a request");
        }
        Options options = last.options();
        if (word.equals("differs")) {
            Matcher differs = match(DIFFERS, rest);
            List<IntendedDifference> differences = new ArrayList<>(options.differences());
            differences.add(new IntendedDifference(
                    differs.group(1), List.of(differs.group(2).split(" +"))));
            options = new Options(options.mode(), options.text(), differences);
        } else if (options.mode() == Mode.ONCE) {
            options = new Options(Mode.valueOf(word.toUpperCase(Locale.ROOT)), rest, options.differences());
        } else {
            throw new IllegalArgumentException("a request can have only one of later, unanswered, until and while");
        }
        steps.add(new Request(
                last.place(), last.name(), last.api(), last.version(), last.connection(), last.body(), options));
    }

    private static JsonNode body(@Nullable String text) {
        return Json.read(TOKEN.matcher(Objects.requireNonNullElse(text, "{}"))
                .replaceAll(token ->
                        Matcher.quoteReplacement(token.group(1) == null ? token.group() : '"' + token.group() + '"')));
    }

    private static ApiKeys api(String name) {
        return Stream.of(ApiKeys.values())
                .filter(api -> api.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Kafka has no API " + name));
    }

    private static Matcher match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("cannot read '" + text + "'");
        }
        return matcher;
    }
}
