package io.jofka.tests.product.plan;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** A line of a plan, such as {@code produce topic=a via=kafka}. It has a value for every parameter of its verb. */
public record Step(String verb, List<Parameter> parameters, Map<String, String> arguments) {
    private static final Map<Character, Duration> UNITS =
            Map.of('m', Duration.ofMinutes(1), 'h', Duration.ofHours(1), 'd', Duration.ofDays(1));

    public Step {
        Map<String, String> all = new HashMap<>(arguments);
        parameters.forEach(parameter ->
                all.putIfAbsent(parameter.name(), parameter.values().getFirst()));
        if (all.size() > parameters.size()) {
            throw new IllegalArgumentException(verb + " takes only "
                    + parameters.stream().map(Parameter::name).toList() + ", not " + arguments.keySet());
        }
        parameters.forEach(parameter -> parameter.check(Objects.requireNonNull(all.get(parameter.name()))));
        arguments = Map.copyOf(all);
    }

    public static Step random(String verb, List<Parameter> parameters, RandomGenerator random) {
        Map<String, String> arguments = new HashMap<>();
        for (Parameter parameter : parameters) {
            arguments.put(
                    parameter.name(),
                    parameter.values().get(random.nextInt(parameter.values().size())));
        }
        return new Step(verb, parameters, arguments);
    }

    public static Step parse(String line, Function<String, List<Parameter>> parametersOf) {
        List<String> words = List.of(line.split("\\s+", -1));
        Map<String, String> arguments = new HashMap<>();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.split("=", 2);
            if (pair.length < 2 || arguments.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("'" + word + "' must have the form name=value, with a new name");
            }
        }
        return new Step(words.getFirst(), parametersOf.apply(words.getFirst()), arguments);
    }

    public String text(String name) {
        return Objects.requireNonNull(arguments.get(name), name);
    }

    public boolean is(String name, String value) {
        return value.equals(arguments.get(name));
    }

    public int number(String name) {
        return Integer.parseInt(text(name));
    }

    public List<String> list(String name) {
        return List.of(text(name).split(",", -1));
    }

    /** A number of minutes, hours or days, such as {@code 2h}. */
    public Duration duration(String name) {
        String text = text(name);
        Duration unit = Objects.requireNonNull(UNITS.get(text.charAt(text.length() - 1)), text);
        return unit.multipliedBy(Long.parseLong(text.substring(0, text.length() - 1)));
    }

    public Step with(String name, String value) {
        Map<String, String> changed = new HashMap<>(arguments);
        changed.put(name, value);
        return new Step(verb, parameters, changed);
    }

    /** The parameters that have another value than their default. */
    List<Parameter> changed() {
        return parameters.stream()
                .filter(parameter -> !is(parameter.name(), parameter.values().getFirst()))
                .toList();
    }

    @Override
    public String toString() {
        List<Parameter> changed = changed();
        return verb
                + parameters.stream()
                        .filter(parameter -> parameter.isAlwaysShown() || changed.contains(parameter))
                        .map(parameter -> " " + parameter.name() + "=" + text(parameter.name()))
                        .collect(Collectors.joining());
    }
}
