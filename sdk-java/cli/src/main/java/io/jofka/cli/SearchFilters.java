package io.jofka.cli;

import io.jofka.sdk.SearchConfig;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select records by their content and time. */
final class SearchFilters {
    static final String EXPRESSION = "CEL over key, value, headers, partition, offset and timestamp.";

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Only records with this key.")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--contains",
            paramLabel = "TEXT",
            description = "Only values that contain this text, in this case.")
    private Optional<String> text = Optional.empty();

    @Option(
            names = "--text",
            paramLabel = "TEXT",
            description = "Only records whose key, value or headers contain this text, in any case.")
    private Optional<String> anyText = Optional.empty();

    @Option(names = "--from", paramLabel = "TIME", description = "Only records from " + Times.EXAMPLES + ".")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "TIME", description = "Only records up to this time.")
    private Optional<String> to = Optional.empty();

    void addTo(SearchConfig config) {
        checkTimes();
        key.ifPresent(config::keyEquals);
        text.ifPresent(config::valueContains);
        anyText.ifPresent(config::contains);
        from.map(SearchFilters::time).ifPresent(config::from);
        end().ifPresent(config::to);
    }

    /** The same as parameters of a REST operation. */
    Map<String, String> parameters(Optional<String> expression) {
        checkTimes();
        Map<String, String> parameters = new LinkedHashMap<>();
        expression.ifPresent(value -> parameters.put("where", value));
        key.ifPresent(value -> parameters.put("keyEquals", value));
        text.ifPresent(value -> parameters.put("valueContains", value));
        anyText.ifPresent(value -> parameters.put("contains", value));
        from.ifPresent(value -> parameters.put("from", time(value).toString()));
        end().ifPresent(end -> parameters.put("to", end.toString()));
        return parameters;
    }

    private Optional<Instant> end() {
        return to.map(Times::endOfDay).map(SearchFilters::time);
    }

    private void checkTimes() {
        Instant first = from.map(SearchFilters::time).orElse(Instant.MIN);
        Usage.rejectIf(first.isAfter(end().orElse(Instant.MAX)), "--from is later than --to");
    }

    private static Instant time(String typed) {
        return Times.parse(typed, Clock.system(ZoneId.systemDefault()))
                .orElseThrow(() -> new IllegalArgumentException("'" + typed + "' is not " + Times.EXAMPLES));
    }
}
