package io.jofka.cli;

import io.jofka.api.model.SearchProgress;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Search;
import io.jofka.sdk.SearchConfig;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.JofkaException;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "search",
        description = "Let the cluster find the records of a topic that pass all filters.",
        footer = {
            "%nExamples:",
            "  jofka search orders 'value.total > 100'",
            "  jofka search orders --contains refund --from 1d --newest -n 10"
        })
final class SearchCommand implements Callable<Integer> {
    private static final int PAGE = 500;

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "EXPRESSION", description = SearchFilters.EXPRESSION)
    private Optional<String> expression = Optional.empty();

    @Mixin
    private SearchFilters filters = new SearchFilters();

    @Option(
            names = "--reader-version",
            paramLabel = "N|latest",
            description = "Read values with the field names and defaults of this version of their schema.")
    private Optional<String> readerVersion = Optional.empty();

    @Option(names = "--newest", description = "Search backwards from the newest record.")
    private boolean newestFirst;

    @Option(
            names = {"-n", "--max"},
            paramLabel = "N",
            description = "Stop after N matches.")
    private long most = Long.MAX_VALUE;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private long found;

    @Override
    public Integer call() {

        Search<byte[], byte[]> search = main.client().search(config(), Serde.bytes(), Serde.bytes());
        try (RecordOutput out = output.open(main, true, readerVersion, records -> records);
                Progress progress = main.progress()) {
            byte[] heading = out.heading(topic);
            while (!search.atEnd() && found < most && !main.interruption().requested()) {
                List<ConsumerRecord<byte[], byte[]>> matches =
                        search.next().stream().limit(most - found).toList();
                ByteArrayOutputStream lines = new ByteArrayOutputStream();
                lines.writeBytes(heading);
                heading = new byte[0];
                lines.writeBytes(out.bytes(matches));
                progress.clear();
                main.out().records(lines.toByteArray());
                found += matches.size();
                SearchProgress now = search.progress();
                progress.show(now.scanned(), now.scanned() + now.remaining(), "records searched");
            }
        } catch (JofkaException e) {
            if (search.cursor().isEmpty()) {
                throw e;
            }
            throw new StoppedException(ExitCode.UNREACHABLE, incomplete(search) + " " + main.errorMessage(e), e);
        }
        return report(search).number();
    }

    private SearchConfig config() {
        Usage.rejectIf(most < 1, "--max must be at least 1");
        SearchConfig config = new SearchConfig(topic).maxRecords((int) Math.min(most, PAGE));
        expression.ifPresent(config::where);
        filters.addTo(config);
        readerVersion.ifPresent(config::readerVersion);
        if (newestFirst) {
            config.newestFirst();
        }
        return output.decodes(main) ? config : config.storedBytes();
    }

    private static String incomplete(Search<?, ?> search) {
        return "The search is incomplete: it stopped after "
                + NumberFormat.of(search.progress().scanned(), "record") + ".";
    }

    /** "Not found" is certain only if every record could be tested. */
    private ExitCode report(Search<?, ?> search) {
        SearchProgress progress = search.progress();
        if (progress.failed() > 0) {
            main.warn(String.format(
                    Locale.ROOT,
                    "The filter failed on %,d of %s. %s",
                    progress.failed(),
                    NumberFormat.of(progress.scanned(), "record"),
                    progress.firstFailure()));
        }
        if (search.missed() > 0) {
            main.warn("The search is incomplete: it skipped "
                    + NumberFormat.of(search.missed(), "damaged or deleted offset") + ".");
        }
        if (!search.atEnd() && found < most) {
            main.warn(incomplete(search));
            return ExitCode.INTERRUPTED;
        }
        if (search.missed() > 0 || (found == 0 && progress.failed() > 0)) {
            return ExitCode.INPUT;
        }
        if (found == 0) {
            main.warn("No match in " + NumberFormat.of(progress.scanned(), "record") + ".");
            return ExitCode.NOT_FOUND;
        }
        return ExitCode.DONE;
    }
}
