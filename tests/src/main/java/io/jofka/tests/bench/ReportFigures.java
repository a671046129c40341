package io.jofka.tests.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The saved figures of a report, which fill the placeholders of a template. A placeholder is between double braces:
 *
 * <ul>
 *   <li>{@code TARGET METRIC CONFIG} is the median of the rounds.
 *   <li>{@code TARGET METRIC CONFIG / TARGET} is the ratio of two medians. The divisor may have its own metric and config.
 *   <li>{@code range TARGET METRIC CONFIG} is the lowest and the highest round.
 *   <li>{@code warm-up CONFIG} says how long each server was warmed, and which ones were not level by then.
 *   <li>A single word is a fact of the {@link RunDescription}.
 * </ul>
 */
final class ReportFigures {
    /** The metrics for the seconds of a warm-up that has ended with a level rate, and of one that has reached its cap. */
    static final String LEVEL = "warm_up";

    static final String CAPPED = "warm_up_capped";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(.+?)}}");
    private static final Map<String, String> LABELS = Map.of(
            "kafka", "Kafka",
            "jofka-forced", "Jofka",
            "jofka", "Jofka with `replicated`",
            "ideal-threads-forced", "the ideal server with threads",
            "ideal-loop-forced", "the ideal loop",
            "ideal-loop", "the ideal loop without a flush",
            "helidon", "Helidon",
            "rabbitmq", "RabbitMQ");

    private final Map<Key, List<Double>> rounds = new LinkedHashMap<>();
    private final Map<String, String> facts;

    private record Key(String target, String metric, String config) {
        static Key of(String text) {
            String[] words = text.split(" ", 3);
            if (words.length < 3) {
                throw new IllegalArgumentException("'" + text + "' is not a target, a metric and a config");
            }
            return new Key(words[0], words[1], words[2]);
        }
    }

    /** @param lines as {@link Figures} writes them */
    ReportFigures(List<String> lines, Map<String, String> facts) {
        this.facts = facts;
        for (String line : lines) {
            String[] fields = line.split("\t", -1);
            rounds.computeIfAbsent(new Key(fields[0], fields[1], fields[2]), _ -> new ArrayList<>())
                    .add(Double.valueOf(fields[3]));
        }
    }

    static ReportFigures read(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files(directory)) {
            lines.addAll(Files.readAllLines(file));
        }
        return new ReportFigures(lines, RunDescription.read(directory));
    }

    /** The files of the parts that are complete. */
    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".tsv"))
                    .sorted()
                    .toList();
        }
    }

    /** Fails if a figure is missing. */
    String fill(String template) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> Matcher.quoteReplacement(text(found.group(1))));
    }

    private String text(String placeholder) {
        String[] words = placeholder.split(" ", 2);
        if (words.length == 1) {
            return require(facts, placeholder);
        }
        return switch (words[0]) {
            case "warm-up" -> warmUp(words[1]);
            case "range" -> {
                List<Double> values = require(rounds, Key.of(words[1]));
                yield number(Collections.min(values)) + " to " + number(Collections.max(values));
            }
            default ->
                placeholder.contains(" / ")
                        ? String.format(Locale.ROOT, "%.2f", ratio(placeholder))
                        : number(median(Key.of(placeholder)));
        };
    }

    double ratio(String placeholder) {
        String[] sides = placeholder.split(" / ", 2);
        Key dividend = Key.of(sides[0]);
        Key divisor = sides[1].contains(" ") ? Key.of(sides[1]) : new Key(sides[1], dividend.metric, dividend.config);
        return median(dividend) / median(divisor);
    }

    private double median(Key key) {
        return FigureTable.median(require(rounds, key));
    }

    private String warmUp(String config) {
        List<String> servers = rounds.keySet().stream()
                .filter(key ->
                        key.config.equals(config) && List.of(LEVEL, CAPPED).contains(key.metric))
                .map(key -> LABELS.getOrDefault(key.target, key.target) + " " + Math.round(median(key)) + " s"
                        + (key.metric.equals(CAPPED) ? " (**not level** at the cap)" : ""))
                .toList();
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("the figures lack the warm-up of " + config);
        }
        return "Warm-up: " + String.join(", ", servers) + ".";
    }

    private static <K, V> V require(Map<K, V> map, K key) {
        V value = map.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the figures lack " + key);
        }
        return value;
    }

    /** Three significant digits from 10, and two below, since rounds differ by more than that. */
    static String number(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(value >= 10 ? 3 : 2));
        return value >= 100 ? String.format(Locale.ROOT, "%,.0f", rounded) : rounded.toPlainString();
    }
}
