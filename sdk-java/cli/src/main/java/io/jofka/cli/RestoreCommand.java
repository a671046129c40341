package io.jofka.cli;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.RestoreReport;
import io.jofka.cli.backup.BackupDirectory;
import io.jofka.cli.backup.BackupResult;
import io.jofka.cli.backup.ClusterRestore;
import io.jofka.cli.backup.PreflightErrors;
import io.jofka.cli.backup.RestoreOptions;
import io.jofka.cli.backup.TopicSelection;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "restore",
        description =
                "Restore a backup from a folder or an object store. Repeat the command to continue after an interruption.")
final class RestoreCommand implements Callable<Integer> {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(
            paramLabel = "FOLDER|URL",
            description =
                    "The folder of a backup, or the jofka.tier.url or jofka.restore.url of the nodes: s3://bucket/prefix or file:/path.")
    private String source = "";

    @SuppressWarnings("NullAway.Init")
    @Spec
    private CommandSpec command;

    @Option(names = "--generation", paramLabel = "ID", description = BackupCommand.GENERATION)
    private @Nullable String generation;

    @Option(names = "--at", paramLabel = "TIME", description = BackupCommand.AT)
    private @Nullable String at;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Another name for the one topic that is restored from a store.")
    private @Nullable String newName;

    @Option(
            names = "--offset-gap",
            paramLabel = "N",
            description =
                    "Leave N offsets unused after the restored records. Default: a billion, or none under another name.")
    private @Nullable Long offsetGap;

    @Option(names = "--accept-loss", description = "Restore from a store although objects are missing or damaged.")
    private boolean acceptsLoss;

    @Option(
            names = "--later-records",
            description =
                    "With --as: restore the records that tiering has uploaded after the backup, instead of the saved ones.")
    private boolean isForLaterRecords;

    @Option(
            names = "--prefix",
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Put this before the names of all topics, their subjects, groups and queues.")
    private String prefix = "";

    @Option(
            names = {"-r", "--replicas", "--replication-factor"},
            paramLabel = "N",
            description = "Replication factor of new topics. Default: as in the backup, if there are enough nodes.")
    private @Nullable Integer replicas;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "NAME=VALUE",
            description = "Topic configuration that replaces that of the backup, as retention.ms=-1; can be repeated.")
    private Map<String, String> configs = Map.of();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "NAME",
            description = "Restore only these topics and the offsets in them; * stands for any text. Can be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--no-groups", description = "Leave out queues and the offsets of groups.")
    private boolean withoutGroups;

    @Option(names = "--no-schemas", description = "Leave the schema registry as it is.")
    private boolean withoutSchemas;

    @Option(names = "--access", description = "Also add the users, ACLs and quotas that the cluster does not have.")
    private boolean withAccess;

    @Option(names = "--dry-run", description = "Check the backup or store and the cluster, and change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (BackupCommand.isStore(source)) {
            return restoreFromStore();
        }
        reject("a store", "--generation", "--accept-loss", "--at", "--as", "--later-records");
        Usage.rejectIf(
                offsetGap != null && (offsetGap < 0 || offsetGap > RestoreOptions.MAX_GAP),
                "--offset-gap must be between 0 and " + RestoreOptions.MAX_GAP);
        BackupResult restored;
        long gap;
        try (Nodes nodes = main.nodes();
                Progress progress = main.progress()) {
            progress.show("Checking the backup and the cluster");
            ClusterRestore restore = new ClusterRestore(main.admin(), nodes, main.timeout());
            restored = restore(BackupDirectory.open(Path.of(source), new TopicSelection(topics)), restore, progress);
            gap = restore.gap();
        }
        if (gap > 0) {
            main.note("new records start " + NumberFormat.of(gap, "offset")
                    + " later, so that none gets the offset of a lost record");
        }
        return BackupCommand.print(main, isDryRun ? "Would restore" : "Restored", restored);
    }

    private int restoreFromStore() throws InterruptedException {
        reject("a folder", "--prefix", "--replicas", "--no-schemas", "--access");
        var spec = new BackupRestoreSpec(
                new BackupChoice(source, generation, at),
                topics,
                newName,
                configs,
                withoutGroups,
                offsetGap,
                acceptsLoss,
                isForLaterRecords);
        BackupAdmin backups = main.admin().backups();
        RestoreReport report = isDryRun ? backups.planRestore(spec) : restoreWithProgress(backups, spec);
        TierCommands.print(main.out(), isDryRun ? "Would restore" : "Restored", report);
        return (acceptsLoss || report.damage().isEmpty() ? ExitCode.DONE : ExitCode.PARTLY).number();
    }

    private RestoreReport restoreWithProgress(BackupAdmin backups, BackupRestoreSpec spec) throws InterruptedException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try (Progress progress = main.progress()) {
            progress.show("Checking the backup and the cluster");
            Future<?> polling = timer.scheduleWithFixedDelay(
                    () -> progress.show(backups.status().restorePercent() + " % of the records"),
                    2,
                    2,
                    TimeUnit.SECONDS);
            try {
                return backups.restore(spec);
            } finally {
                polling.cancel(true);
                timer.shutdown();
                timer.awaitTermination(1, TimeUnit.SECONDS);
            }
        }
    }

    private void reject(String otherSource, String... options) {
        for (String option : options) {
            Usage.rejectIf(
                    Usage.isGiven(command.commandLine().getParseResult(), option),
                    option + " is only for a backup in " + otherSource);
        }
    }

    private BackupResult restore(BackupDirectory files, ClusterRestore restore, Progress progress)
            throws IOException, InterruptedException {
        RestoreOptions options = new RestoreOptions(
                new TopicSelection(topics),
                prefix,
                replicas,
                configs,
                !withoutGroups,
                !withoutSchemas,
                withAccess,
                isDryRun,
                offsetGap);
        try {
            return restore.restore(
                    files,
                    options,
                    all -> (topic, records) -> progress.show(Math.min(records, all), all, "records, now " + topic));
        } catch (PreflightErrors.PreflightException e) {
            progress.close();
            e.messages().forEach(main::warn);
            throw e;
        } catch (IOException | JofkaException e) {
            if (!restore.hasChanged()) {
                throw e;
            }
            String why = e instanceof JofkaException rejected ? Main.errorMessage(rejected) : e.getMessage();
            throw new StoppedException(
                    ExitCode.PARTLY, why + " Not everything is restored; repeat the command to continue.", e);
        }
    }
}
