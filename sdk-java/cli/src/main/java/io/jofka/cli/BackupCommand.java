package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupInfo;
import io.jofka.cli.backup.BackupDirectory;
import io.jofka.cli.backup.BackupResult;
import io.jofka.cli.backup.ClusterBackup;
import io.jofka.cli.backup.Manifest;
import io.jofka.cli.backup.TopicSelection;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
        commandListHeading = "Instead of a FOLDER, for the backups in an object store:%n",
        description =
                "Save topics with their records, schemas, the offsets of groups and queues, and users, ACLs and quotas.")
final class BackupCommand implements Callable<Integer> {
    static final String AT = "The newest backup up to this time, such as 2026-03-01T12:00:00Z.";
    static final String GENERATION = "The cluster, if the store has several; see 'jofka backup list'.";
    private static final String STORE = "The jofka.restore.url of the nodes. Default: the cluster's own store.";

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
    public Integer call() throws IOException {
        Path target = folder;
        if (target == null) {
            rejectDirectoryOptions();
            return print("Saved", main.admin().backups().create());
        }
        Usage.rejectIf(
                target.toString().matches("(?s)[A-Za-z][A-Za-z0-9+]+:/.*"),
                "the FOLDER is a URL. Name a local folder, or leave it out to back up to the jofka.tier.url of the nodes");
        BackupResult saved;
        try (Nodes nodes = main.nodes();
                Progress progress = main.progress()) {
            ClusterBackup backup = new ClusterBackup(
                    main.admin(),
                    nodes,
                    main.timeout(),
                    (topic, records) -> progress.show(NumberFormat.of(records, "record") + ", now " + topic));
            saved = backup.write(target, new TopicSelection(topics), !withoutAccess);
        }
        return print(main, "Saved", saved);
    }

    static boolean isStore(String source) {
        return source.startsWith("s3://") || source.startsWith("file:/");
    }

    private void rejectDirectoryOptions() {
        Usage.rejectIf(
                folder != null || !topics.isEmpty() || withoutAccess,
                "a FOLDER, --topic and --no-access are only for a backup into a folder");
    }

    @Command(description = "List the backups in an object store.")
    void list(@Parameters(paramLabel = "URL", arity = "0..1", description = STORE) @Nullable String url) {
        rejectDirectoryOptions();
        main.out()
                .list(
                        main.admin().backups().list(url),
                        text("TIME", backup -> backup.createdAt().toString()),
                        text("GENERATION", BackupInfo::generation),
                        text("KIND", backup -> backup.scheduled() ? "scheduled" : "requested"),
                        number("TOPICS", BackupInfo::topics),
                        number("BYTES", BackupInfo::bytes),
                        number("ADDED", BackupInfo::addedBytes),
                        text("STATE", BackupInfo::state));
    }

    @Command(description = "Show the time of the last backup to the store, and the progress of a restore.")
    void status() {
        rejectDirectoryOptions();
        main.out().details(main.admin().backups().status());
    }

    @Command(description = "Read everything that the restore of a backup would need.")
    int verify(
            @Parameters(paramLabel = "URL|FOLDER", arity = "0..1", description = STORE + " Or the folder of a backup.")
                    @Nullable
                    String url,
            @Option(names = "--generation", paramLabel = "ID", description = GENERATION) @Nullable String generation,
            @Option(names = "--at", paramLabel = "TIME", description = AT) @Nullable String at)
            throws IOException {
        rejectDirectoryOptions();
        if (url != null && !isStore(url)) {
            Usage.rejectIf(generation != null || at != null, "--generation and --at are only for a backup in a store");
            return print(
                    main,
                    "Verified",
                    new BackupResult(BackupDirectory.open(Path.of(url)).manifest(), List.of(), false));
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

    /** Returns the exit code. */
    static int print(Main main, String verb, BackupResult result) {
        Manifest backup = result.content();
        if (main.out().json()) {
            main.out().json(backup);
        } else {
            main.out()
                    .printMessage(verb + " " + NumberFormat.of(backup.topics().size(), "topic") + " with "
                            + NumberFormat.of(backup.records(), "record") + ", and the offsets of "
                            + NumberFormat.of(backup.groups().size(), "group") + ".");
        }
        result.notes().forEach(main.out().json() ? main::warn : main.out()::printMessage);
        return (result.isPartial() ? ExitCode.PARTLY : ExitCode.DONE).number();
    }
}
