package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.BackupTransfer;
import io.jofka.api.model.BackupTransferSpec;
import io.jofka.api.model.FolderBackupSpec;
import io.jofka.cli.backup.BackupFolder;
import io.jofka.cli.backup.FolderTransfer;
import io.jofka.sdk.admin.BackupAdmin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "backup",
        addMethodSubcommands = false,
        commandListHeading = "Instead of a FOLDER:%n",
        description =
                "Save topics with their records, schemas, the offsets of groups and queues, and users, ACLs and quotas.")
final class BackupCommand implements Callable<Integer> {
    static final String AT = "The newest backup up to this time, such as 2026-03-01T12:00:00Z, or 1h for an hour ago.";
    static final String GENERATION = "The cluster, if the store has several; see 'jofka backup list'.";
    static final String STORE =
            "The folder of a backup, or a store of the nodes. Default: the store of the cluster's backups.";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(
            paramLabel = "FOLDER",
            arity = "0..1",
            description = "A new or empty folder. Without it, the backup goes to the cluster's object store.")
    private @Nullable Path folder;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "NAME",
            description = "Save only these topics and the offsets in them; * stands for any text. Can be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--no-access", description = "Leave out users, ACLs and quotas.")
    private boolean withoutAccess;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path target = folder;
        if (target == null) {
            rejectDirectoryOptions();
            return print("Saved", main.admin().backups().create());
        }
        Usage.rejectIf(
                target.toString().matches("(?s)[A-Za-z][A-Za-z0-9+]+:/.*"),
                "the FOLDER is a URL. Name a local folder, or leave it out to back up to the jofka.backup.url of the nodes");
        BackupFolder files = BackupFolder.create(target);
        BackupAdmin backups = main.admin().backups();
        BackupContent saved;
        try (Progress progress = main.progress()) {
            BackupTransfer started = backups.startTransfer(
                    new BackupTransferSpec(new FolderBackupSpec(topics, withoutAccess), null), false);
            saved = Objects.requireNonNull(
                    new FolderTransfer(backups, files, bytes -> progress.show(NumberFormat.of(bytes, "byte")))
                            .run(started)
                            .saved());
        }
        files.finish(saved);
        return print("Saved", saved);
    }

    static boolean isStore(String source) {
        return source.startsWith("s3://") || source.startsWith("file:/");
    }

    private void rejectDirectoryOptions() {
        Usage.rejectIf(
                folder != null || !topics.isEmpty() || withoutAccess,
                "a FOLDER, --topic and --no-access are only for a backup into a folder");
    }

    @Command(
            description = "List the backups in a store. With a folder, --at or --generation, show what one backup has.")
    void list(
            @Parameters(paramLabel = "URL|FOLDER", arity = "0..1", description = STORE) @Nullable String url,
            @Option(names = "--generation", paramLabel = "ID", description = GENERATION) @Nullable String generation,
            @Option(names = "--at", paramLabel = "TIME", description = AT) @Nullable String at)
            throws IOException {
        rejectDirectoryOptions();
        if (url != null && !isStore(url)) {
            new BackupOutput(main).content(open(url, generation, at).content());
        } else if (generation != null || at != null) {
            new BackupOutput(main).content(main.admin().backups().content(new BackupChoice(url, generation, at)));
        } else {
            table(main.admin().backups().list(url));
        }
    }

    private static BackupFolder open(String folder, @Nullable String generation, @Nullable String at)
            throws IOException {
        Usage.rejectIf(generation != null || at != null, "--generation and --at are only for a backup in a store");
        return BackupFolder.open(Path.of(folder));
    }

    private void table(List<BackupInfo> backups) {
        main.out()
                .list(
                        backups,
                        text("TIME", backup -> backup.createdAt().toString()),
                        text("GENERATION", BackupInfo::generation),
                        text("KIND", backup -> backup.scheduled() ? "scheduled" : "requested"),
                        number("TOPICS", BackupInfo::topics),
                        number("BYTES", BackupInfo::bytes),
                        number("ADDED", BackupInfo::addedBytes),
                        text("STATE", BackupInfo::state),
                        number("RECORDS", BackupInfo::records),
                        text("CLUSTER", BackupInfo::cluster));
    }

    @Command(
            description =
                    "Show the time of the last backup to the store, and the progress of a restore. Exits with 1 while backups fail.")
    int status() {
        rejectDirectoryOptions();
        BackupStatus status = main.admin().backups().status();
        Output out = main.out();
        if (out.json()) {
            out.json(status);
        } else {
            out.printMessage((status.lastBackupAt() == null
                            ? "The store has no backup of this cluster."
                            : "The last backup is from " + status.lastBackupAt() + ".")
                    + (status.intervalMs() == 0
                            ? " No backups are scheduled; see jofka.backup.url and jofka.backup.interval."
                            : " One is made every "
                                    + NumberFormat.of(Math.ceilDiv(status.intervalMs(), 1_000), "second") + "."));
            if (status.overdue()) {
                out.printMessage("A complete backup is overdue.");
            }
            if (status.restoringTopics() > 0) {
                out.printMessage("The restore of " + NumberFormat.of(status.restoringTopics(), "topic")
                        + " is unfinished, at " + status.restorePercent() + " % of the records.");
            }
            if (status.copyingPartitions() > 0) {
                out.printMessage("The tiered records of " + NumberFormat.of(status.copyingPartitions(), "partition")
                        + " are still being copied from the source of a restore.");
            }
        }
        if (status.problem() != null) {
            main.warn(status.problem());
        }
        return (status.problem() == null ? ExitCode.DONE : ExitCode.REFUSED).number();
    }

    @Command(description = "Delete backups of this cluster from its store, with the records that only they have.")
    void delete(
            @Option(
                            names = "--at",
                            paramLabel = "TIME",
                            description = "The backup of exactly this time, as 'jofka backup list' shows it.")
                    @Nullable
                    String at,
            @Option(
                            names = "--before",
                            paramLabel = "TIME",
                            description =
                                    "All backups before this time, such as 2026-03-01T12:00:00Z, or 2d for two days ago.")
                    @Nullable
                    String before,
            @Option(names = "--dry-run", description = "Only list them.") boolean isDryRun) {
        rejectDirectoryOptions();
        Usage.rejectIf((at == null) == (before == null), "give either --at or --before");
        List<BackupInfo> deleted = main.admin().backups().delete(at, before, isDryRun);
        table(deleted);
        if (!main.out().json()) {
            main.out()
                    .printMessage((isDryRun ? "Would delete " : "Deleted ") + NumberFormat.of(deleted.size(), "backup")
                            + ".");
        }
    }

    @Command(description = "Read everything that the restore of a backup would need.")
    int verify(
            @Parameters(paramLabel = "URL|FOLDER", arity = "0..1", description = STORE) @Nullable String url,
            @Option(names = "--generation", paramLabel = "ID", description = GENERATION) @Nullable String generation,
            @Option(names = "--at", paramLabel = "TIME", description = AT) @Nullable String at)
            throws IOException {
        rejectDirectoryOptions();
        if (url != null && !isStore(url)) {
            BackupFolder files = open(url, generation, at);
            files.verify();
            return print("Verified", files.content());
        }
        return print("Read", main.admin().backups().verify(new BackupChoice(url, generation, at)));
    }

    private int print(String verb, BackupInfo backup) {
        if (main.out().json()) {
            main.out().json(backup);
        } else {
            main.out()
                    .printMessage(
                            verb + " the backup of " + backup.createdAt() + " in generation " + backup.generation()
                                    + " with "
                                    + NumberFormat.of(backup.topics(), "topic") + " and "
                                    + NumberFormat.of(backup.bytes(), "byte") + ". It is " + backup.state() + ".");
            Stream.concat(backup.damage().stream(), backup.notes().stream()).forEach(main.out()::printMessage);
        }
        return (backup.damage().isEmpty() ? ExitCode.DONE : ExitCode.PARTLY).number();
    }

    private int print(String verb, BackupContent content) {
        new BackupOutput(main).summary(verb, content);
        List<String> damage = content.damage();
        return (damage == null || damage.isEmpty() ? ExitCode.DONE : ExitCode.PARTLY).number();
    }
}
