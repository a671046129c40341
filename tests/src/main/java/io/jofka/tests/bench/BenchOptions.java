package io.jofka.tests.bench;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The arguments of a benchmark: words that select what to measure, and settings as {@code name=value}. */
final class BenchOptions {
    private final Map<String, String> values = new HashMap<>();
    private final Set<String> words = new TreeSet<>();

    BenchOptions(String[] args) {
        for (String argument : args) {
            int equals = argument.indexOf('=');
            if (equals > 0) {
                values.put(argument.substring(0, equals), argument.substring(equals + 1));
            } else {
                words.add(argument);
            }
        }
    }

    boolean has(String word) {
        return words.contains(word);
    }

    Set<String> words() {
        return Set.copyOf(words);
    }

    /** The names of the settings that are given. */
    Set<String> names() {
        return Set.copyOf(values.keySet());
    }

    String text(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    int number(String name, int otherwise) {
        return Integer.parseInt(text(name, Integer.toString(otherwise)));
    }

    /** Numbers that are separated by commas. */
    List<Integer> numbers(String name, String otherwise) {
        return Stream.of(text(name, otherwise).split(",", -1))
                .map(Integer::valueOf)
                .toList();
    }

    /** The file for the results. */
    Path out(Path otherwise) {
        return Path.of(text("out", otherwise.toString()));
    }

    /** The durabilities with which nodes are measured. */
    List<String> durabilities() {
        return Stream.of("replicated", "forced")
                .filter(durability -> !has("no" + durability))
                .toList();
    }
}
