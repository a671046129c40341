package io.jofka.cli;

import io.jofka.api.model.CopyResult;
import io.jofka.api.model.CopySpec;
import io.jofka.api.model.PartitionRecord;
import io.jofka.sdk.error.JofkaException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Asks the cluster to copy records, page by page, and reports what it could not copy. */
final class RecordCopy {
    private static final Pattern PARTITION_OFFSET = Pattern.compile("([0-9]{1,9}):([0-9]{1,18})");

    @Option(names = "--record", paramLabel = "PARTITION:OFFSET", description = "Only this record; can be repeated.")
    private List<String> selected = new ArrayList<>();

    @Option(
            names = "--keep-partitions",
            description =
                    "Send copies to the partitions of their originals, as within one topic. Otherwise their keys choose.")
    private boolean keepsPartitions;

    @Option(names = "--any-origin", description = "Also copy dead letters that came from other topics than the target.")
    private boolean takesAnyOrigin;

    @Option(names = "--again", description = "Also copy dead letters that were sent to the target before.")
    private boolean sendsAgain;

    @Option(names = "--cursor", paramLabel = "CURSOR", description = "Continue a copy that has stopped.")
    private Optional<String> cursor = Optional.empty();

    @Option(names = "--dry-run", description = "Only count the records, and check that the target accepts them.")
    private boolean dryRun;

    private long copied;
    private long scanned;
    private long failed;
    private long missed;
    private long heldBack;
    private long otherOrigins;
    private long sentBefore;
    private @Nullable String firstFailure;

    /** The result for {@code --output json}. */
    public record Summary(
            long copied, long failed, long missedOffsets, long heldBackOffsets, long otherOrigins, long sentBefore) {}

    ExitCode run(Main main, String topic, String target, Map<String, String> filters) {
        Usage.rejectIf(!selected.isEmpty() && !filters.isEmpty(), "give either --record or filters");
        Usage.rejectIf(
                !selected.isEmpty() && takesAnyOrigin, "--record copies any record, so it excludes --any-origin");
        CopySpec spec = new CopySpec(
                target,
                selected.isEmpty()
                        ? null
                        : selected.stream().map(RecordCopy::parseRecordAddress).toList(),
                keepsPartitions ? Boolean.TRUE : null);
        boolean atEnd = false;
        try (Progress progress = main.progress()) {
            while (!atEnd && !main.interruption().requested()) {
                CopyResult page = main.admin().topics().copy(topic, spec, parameters(filters));
                add(page);
                atEnd = page.atEnd();
                progress.show(scanned, scanned + page.progress().remaining(), "records read");
            }
        } catch (JofkaException e) {
            if (copied == 0 || dryRun) {
                throw e;
            }
            throw new StoppedException(ExitCode.PARTLY, main.errorMessage(e) + " " + howToContinue(), e);
        }
        if (!atEnd) {
            main.warn(howToContinue());
            return ExitCode.INTERRUPTED;
        }
        return report(main, target);
    }

    private static PartitionRecord parseRecordAddress(String text) {
        Matcher parts = PARTITION_OFFSET.matcher(text);
        Usage.rejectIf(!parts.matches(), "'" + text + "' is not PARTITION:OFFSET");
        return new PartitionRecord(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    private Map<String, String> parameters(Map<String, String> filters) {
        Map<String, String> parameters = new LinkedHashMap<>(filters);
        cursor.ifPresent(next -> {
            // the cursor has the times
            parameters.keySet().removeAll(List.of("from", "to"));
            parameters.put("cursor", next);
        });
        if (takesAnyOrigin) {
            parameters.put("anyOrigin", "true");
        }
        if (sendsAgain) {
            parameters.put("again", "true");
        }
        parameters.put("dryRun", Boolean.toString(dryRun));
        return parameters;
    }

    private void add(CopyResult page) {
        cursor = Optional.of(page.cursor());
        copied += page.copied();
        scanned += page.progress().scanned();
        failed += page.progress().failed();
        missed += page.missedOffsets();
        heldBack += page.heldBackOffsets();
        otherOrigins += page.otherOrigins();
        sentBefore += page.sentBefore();
        firstFailure = firstFailure == null ? page.progress().firstFailure() : firstFailure;
    }

    private String howToContinue() {
        return "The copy has stopped after " + NumberFormat.of(copied, "record") + "."
                + cursor.filter(next -> !dryRun)
                        .map(next -> " To continue, add --cursor=" + next)
                        .orElse("");
    }

    private ExitCode report(Main main, String target) {
        if (main.out().json()) {
            main.out().json(new Summary(copied, failed, missed, heldBack, otherOrigins, sentBefore));
        }
        main.out()
                .printMessage((dryRun ? "Would copy " : "Copied ") + NumberFormat.of(copied, "record") + " to " + target
                        + ".");
        if (failed > 0) {
            main.warn("The filter failed on " + NumberFormat.of(failed, "record") + ". " + firstFailure);
        }
        if (missed > 0) {
            main.warn("The copy is incomplete: it skipped " + NumberFormat.of(missed, "deleted offset") + ".");
        }
        if (heldBack > 0) {
            main.warn("The copy leaves out the last " + NumberFormat.of(heldBack, "offset")
                    + ", which waited for open transactions.");
        }
        if (otherOrigins > 0) {
            main.warn("The copy leaves out " + NumberFormat.of(otherOrigins, "dead letter") + " of other topics than "
                    + target + "; --any-origin includes those.");
        }
        if (sentBefore > 0) {
            main.note("The copy leaves out " + NumberFormat.of(sentBefore, "dead letter") + " that " + target
                    + " has received before; --again includes those.");
        }
        return missed > 0 || (copied + sentBefore == 0 && failed + otherOrigins > 0) ? ExitCode.INPUT : ExitCode.DONE;
    }
}
