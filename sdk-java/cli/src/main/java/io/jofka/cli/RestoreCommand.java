package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupTransfer;
import io.jofka.api.model.BackupTransferSpec;
import io.jofka.api.model.RestoreReport;
import io.jofka.cli.backup.BackupFolder;
import io.jofka.cli.backup.FolderTransfer;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "restore",
        description =
                "Restore topics, queues, groups, users and ACLs, or the whole cluster from a backup. Repeat the command to continue after an interruption.")
final class RestoreCommand implements Callable<Integer> {
    private static final long MAX_GAP = 1L << 40;

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(
            paramLabel = "FOLDER|URL",
            arity = "0..1",
            description = "Short for --source. A URL without options that say what to restore means --cluster.")
    private @Nullable String shorthand;

    @Option(
            names = "--source",
            paramLabel = "FOLDER|URL",
            description =
                    BackupCommand.STORE + " Unless other options say what to restore, a FOLDER means all its topics.")
    private @Nullable String source;

    @Option(
            names = "--queue",
            paramLabel = "NAME",
            description =
                    "Restore these queues on the topics that the cluster has; * stands for any text. Can be repeated.")
    private List<String> queues = List.of();

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description =
                    "Restore the offsets of these groups in the topics that the cluster has; * stands for any text. Can be repeated.")
    private List<String> groups = List.of();

    @Option(names = "--cluster", description = "Restore everything into a new cluster.")
    private boolean isCluster;

    @Option(
            names = "--resume-queues",
            description = "Let the queues run that the restore creates, unless they have a webhook.")
    private boolean resumesQueues;

    @Option(names = "--generation", paramLabel = "ID", description = BackupCommand.GENERATION)
    private @Nullable String generation;

    @Option(names = "--at", paramLabel = "TIME", description = BackupCommand.AT)
    private @Nullable String at;

    @Option(names = "--as", paramLabel = "NAME", description = "Another name for the one topic that is restored.")
    private @Nullable String newName;

    @Option(
            names = "--offset-gap",
            paramLabel = "N",
            description =
                    "Leave N offsets unused after the restored records. Default: a billion, or none under another name.")
    private @Nullable Long offsetGap;

    @Option(names = "--accept-loss", description = "Restore although objects are missing or damaged.")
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
            description =
                    "Restore these topics with their groups, queues and schemas; * stands for any text. Can be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--no-groups", description = "Leave out queues and the offsets of groups.")
    private boolean withoutGroups;

    @Option(names = "--no-schemas", description = "Leave the schema registry as it is.")
    private boolean withoutSchemas;

    @Option(names = "--access", description = "Add the users, ACLs and quotas that the cluster does not have.")
    private boolean withAccess;

    @Option(names = "--dry-run", description = "Check the backup and the cluster, and change nothing.")
    private boolean isDryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Usage.rejectIf(shorthand != null && source != null, "name the source once");
        String from = shorthand == null ? source : shorthand;
        boolean isFolder = from != null && !BackupCommand.isStore(from);
        boolean hasSelection = !topics.isEmpty() || !queues.isEmpty() || !groups.isEmpty() || withAccess;
        Usage.rejectIf(
                isCluster && hasSelection,
                "--cluster restores everything, so it excludes --topic, --queue, --group and --access");
        Usage.rejectIf(
                !isCluster && !hasSelection && !isFolder && shorthand == null,
                "say what to restore with --topic, --queue, --group, --access or --cluster");
        Usage.rejectIf(
                offsetGap != null && (offsetGap < 0 || offsetGap > MAX_GAP),
                "--offset-gap must be between 0 and " + MAX_GAP);
        BackupRestoreSpec spec = new BackupRestoreSpec(
                new BackupChoice(isFolder ? null : from, generation, at),
                isFolder && !isCluster && !hasSelection ? List.of("*") : topics.isEmpty() ? null : topics,
                newName,
                configs,
                withoutGroups,
                offsetGap,
                acceptsLoss,
                isForLaterRecords,
                queues.isEmpty() ? null : queues,
                groups.isEmpty() ? null : groups,
                withAccess,
                prefix,
                replicas,
                withoutSchemas,
                resumesQueues);
        BackupAdmin backups = main.admin().backups();
        RestoreReport report = isFolder
                ? restoreFolder(Path.of(Objects.requireNonNull(from)), spec)
                : isDryRun ? backups.planRestore(spec) : restoreWithProgress(backups, spec);
        new BackupOutput(main).report(isDryRun ? "Would restore" : "Restored", report);
        return (acceptsLoss || report.damage().isEmpty() ? ExitCode.DONE : ExitCode.PARTLY).number();
    }

    private RestoreReport restoreFolder(Path folder, BackupRestoreSpec spec) throws IOException, InterruptedException {
        BackupFolder files = BackupFolder.open(folder);
        BackupAdmin backups = main.admin().backups();
        BackupTransfer started = backups.startTransfer(new BackupTransferSpec(null, spec), isDryRun);
        try (Progress progress = main.progress()) {
            return Objects.requireNonNull(
                    new FolderTransfer(backups, files, bytes -> progress.show(NumberFormat.of(bytes, "byte")))
                            .run(started)
                            .restored());
        } catch (IOException | JofkaException e) {
            // any other problem is the result of the restore, and says itself whether that has changed anything
            if (isDryRun
                    || (e instanceof ProblemException problem
                            && !problem.is(Fault.NOT_FOUND)
                            && !problem.problem().retriable())) {
                throw e;
            }
            String why = e instanceof JofkaException failed ? main.errorMessage(failed) : e.getMessage();
            throw new StoppedException(
                    ExitCode.PARTLY, why + " Not everything is restored; repeat the command to continue.", e);
        }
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
}
