package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.StreamsApplication;
import io.jofka.api.model.StreamsRow;
import io.jofka.api.model.StreamsRowPage;
import io.jofka.api.model.StreamsStep;
import io.jofka.api.model.StreamsSummary;
import io.jofka.api.model.StreamsTask;
import io.jofka.sdk.admin.StreamsAdmin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "streams",
        addMethodSubcommands = false,
        description = "Show stream-processing applications that run, read their tables, and repeat failed records.")
final class StreamsCommands {
    private static final String APPLICATION = "APPLICATION";
    private static final int PAGE = 1_000;

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private StreamsAdmin streams() {
        return main.admin().streams();
    }

    @Command(description = "List the applications that run.")
    void list() {
        main.out()
                .list(
                        streams().list(),
                        text(APPLICATION, StreamsSummary::application),
                        number("MEMBERS", StreamsSummary::members),
                        text("TASKS", summary -> summary.running() + "/" + summary.tasks()),
                        number("RECORDS/S", StreamsSummary::recordsPerSecond),
                        number("LAG", StreamsSummary::lag),
                        number("ERRORS", StreamsSummary::errors));
    }

    @Command(description = "Show the steps, members and tasks of an application.")
    void describe(@Parameters(paramLabel = APPLICATION) String application) {
        StreamsApplication found = streams().get(application);
        if (main.out().json()) {
            main.out().json(found);
            return;
        }
        main.out().details(found.summary());
        main.out().line("");
        main.out()
                .list(
                        found.steps(),
                        text("STEP", StreamsStep::name),
                        text("KIND", step -> step.operation() == null ? step.kind() : step.operation()),
                        number("IN/S", StreamsStep::inPerSecond),
                        number("OUT/S", StreamsStep::outPerSecond),
                        number("LAG", StreamsStep::lag),
                        number("ERRORS", StreamsStep::errors));
        main.out().line("");
        main.out()
                .list(
                        found.tasks(),
                        number("TASK", StreamsTask::task),
                        text("MEMBER", StreamsTask::member),
                        text("STATE", StreamsCommands::state),
                        number("LAG", StreamsTask::lag),
                        number("ROWS", StreamsTask::rows),
                        number("LATE", StreamsTask::late),
                        text("EVENT TIME", StreamsCommands::eventTime));
        if (found.leftOut() != null) {
            main.out().line("\n" + found.leftOut());
        }
    }

    private static String state(StreamsTask task) {
        return task.state().equals("restoring") ? "restoring, " + task.restoredPercent() + " %" : task.state();
    }

    private static @Nullable Instant eventTime(StreamsTask task) {
        Long time = task.eventTimeMs();
        return time == null ? null : Instant.ofEpochMilli(time);
    }

    @Command(description = "Read the row of a key in a table, or some of its rows.")
    void rows(
            @Parameters(paramLabel = APPLICATION) String application,
            @Parameters(paramLabel = "TABLE", description = "Name of a table; 'describe' shows them.") String table,
            @Parameters(paramLabel = "KEY", arity = "0..1") @Nullable String key,
            @Option(names = "--limit", paramLabel = "N", description = "Without a key, how many rows; default: 20.")
                    @Nullable
                    Integer given) {
        Usage.rejectIf(key != null && given != null, "a key has one row, so it excludes --limit");
        int limit = Objects.requireNonNullElse(given, 20);
        if (limit < 1) {
            throw new IllegalArgumentException("--limit must be at least 1, not " + limit);
        }
        List<StreamsRow> rows =
                key == null ? some(application, table, limit) : streams().row(application, table, key);
        main.out()
                .list(
                        rows,
                        text("KEY", StreamsRow::key),
                        text("ROW", StreamsRow::value),
                        number("TASK", StreamsRow::task));
    }

    private List<StreamsRow> some(String application, String table, int limit) {
        List<StreamsRow> rows = new ArrayList<>();
        String token = null;
        do {
            int most = Math.min(PAGE, limit - rows.size());
            StreamsRowPage page = streams().rows(application, table, "text", most, token);
            rows.addAll(page.items());
            token = page.nextPageToken();
        } while (token != null && rows.size() < limit);
        return rows;
    }

    @Command(description = "Give an application the records that have failed since the last time again.")
    void resend(@Parameters(paramLabel = APPLICATION) String application) {
        long records = new DeadLetters(main.client(), application, main.timeout()).resend();
        if (main.out().json()) {
            main.out().json(Map.of("application", application, "records", records));
        } else {
            main.out().line(records + " records were given to " + application + " again.");
        }
    }
}
