package io.jofka.cli;

import io.jofka.api.model.DeadRecords;
import io.jofka.api.model.RecordAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select records of a queue. */
final class JobSelection {
    static final String RECORD = "TOPIC:PARTITION:OFFSET";
    private static final Pattern ADDRESS = Pattern.compile("([^:]+):(\\d{1,9}):(\\d{1,18})");

    @Parameters(index = "0", paramLabel = "QUEUE")
    String queue = "";

    @Option(
            names = "--dry-run",
            description = "Only count them, and say whether it would cancel, run now, requeue or purge them.")
    boolean isDryRun;

    @Parameters(index = "1..*", paramLabel = RECORD, arity = "0..*")
    private List<String> listed = List.of();

    @Option(names = "--all", description = "All dead records.")
    private boolean isAll;

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description =
                    "All that are ready, delayed (scheduled or retrying), dying, dead or resent; for redrive also done.")
    private @Nullable String state;

    @Option(
            names = "--key",
            paramLabel = "TEXT",
            description = "All with this key; without --state, the dead ones, and for discard also all that wait.")
    private @Nullable String key;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "All with this text in the reason of their last failure; without --state, the dead ones.")
    private @Nullable String reason;

    @Option(
            names = "--due-since",
            paramLabel = "TIME",
            description = "All that were produced, or whose delay ends, at or after " + Times.EXAMPLES + ".")
    private @Nullable String dueSince;

    @Option(names = "--due-before", paramLabel = "TIME", description = "The end of that period.")
    private @Nullable String dueBefore;

    DeadRecords records(boolean resends, boolean includesCancelled) {
        Usage.rejectIf(
                Stream.of(
                                        isAll,
                                        !listed.isEmpty(),
                                        state != null
                                                || key != null
                                                || reason != null
                                                || dueSince != null
                                                || dueBefore != null)
                                .filter(given -> given)
                                .count()
                        != 1,
                "name either --all or records as " + RECORD
                        + ", or select them with --state, --key, --reason or --due-since");
        return new DeadRecords(
                isAll ? Boolean.TRUE : null,
                listed.isEmpty()
                        ? null
                        : listed.stream().map(JobSelection::address).toList(),
                state,
                key,
                resends ? Boolean.TRUE : null,
                includesCancelled ? Boolean.TRUE : null,
                dueSince == null ? null : Times.normalized(dueSince),
                dueBefore == null ? null : Times.normalized(dueBefore),
                null,
                null,
                reason);
    }

    static RecordAddress address(String text) {
        Matcher parts = ADDRESS.matcher(text);
        Usage.rejectIf(!parts.matches(), "'" + text + "' is not " + RECORD);
        return new RecordAddress(parts.group(1), Integer.parseInt(parts.group(2)), Long.parseLong(parts.group(3)));
    }
}
