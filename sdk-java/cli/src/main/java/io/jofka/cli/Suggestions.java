package io.jofka.cli;

import io.jofka.api.fault.Problem;
import io.jofka.api.model.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Names the options of a command for the parameters that a node suggests. */
record Suggestions(CommandSpec command) {
    /** The options whose names do not follow from those of their parameters. */
    private static final Map<String, String> OTHER_NAMES = Map.of(
            "quotes",
            "--no-quotes",
            "encode",
            "--raw",
            "valueSchemaId",
            "--schema-id",
            "valueMessage",
            "--message",
            "topics",
            "--topic",
            "configs",
            "--config",
            "newName",
            "--as",
            "withoutGroups",
            "--no-groups",
            "withoutSchemas",
            "--no-schemas",
            "withoutAccess",
            "--no-access");

    /** The detail of a problem, or the option and the rule for an invalid parameter, and then what the node suggests. */
    String explain(Problem problem) {
        return problem.errors().stream()
                        .filter(error -> error.pointer().startsWith("?"))
                        .flatMap(error ->
                                option(error.pointer().substring(1)).map(name -> name + ": " + error.detail()).stream())
                        .findFirst()
                        .orElse(problem.detail())
                + sentence(problem.suggestions());
    }

    /** A sentence with a space before it, or nothing if the command has no option for any of them. */
    String sentence(List<String> suggestions) {
        List<String> options =
                suggestions.stream().flatMap(each -> option(each).stream()).toList();
        return options.isEmpty() ? "" : " Use " + String.join(" or ", options) + ".";
    }

    /** The findings with the options for their remedies, errors first. */
    Stream<String> lines(List<Finding> findings, String errorPrefix, String notePrefix) {
        return findings.stream()
                .sorted(Comparator.comparing(Finding::blocks).reversed())
                .map(one -> (one.blocks() ? errorPrefix : notePrefix) + one.text() + sentence(one.suggestions()));
    }

    /** For {@code dateOrder=dmy}, this is {@code --date-order dmy}, and for {@code quotes=false} {@code --no-quotes}. */
    private Optional<String> option(String suggestion) {
        String[] parts = suggestion.split("=", 2);
        String value = parts.length == 1 ? "" : " " + (parts[1].isEmpty() ? "''" : parts[1]);
        String words = parts[0].replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        String name = (value.equals(" false") ? "--no-" : "--") + words;
        return Stream.of(name, OTHER_NAMES.getOrDefault(parts[0], name))
                .filter(each -> command.findOption(each) != null)
                .map(each -> command.findOption(each).arity().max() == 0 ? each : each + value)
                .findFirst();
    }
}
