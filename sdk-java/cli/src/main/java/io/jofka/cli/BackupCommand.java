package io.jofka.cli;

import io.jofka.cli.backup.BackupResult;
import io.jofka.cli.backup.ClusterBackup;
import io.jofka.cli.backup.Manifest;
import io.jofka.cli.backup.TopicSelection;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "backup",
        description =
                "Save topics with their records, schemas, the offsets of groups and queues, and users, ACLs and quotas.")
final class BackupCommand implements Callable<Integer> {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(paramLabel = "FOLDER", description = "A new or empty folder.")
    private Path folder = Path.of("");

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "NAME",
            description = "Save only these topics and the offsets in them; * stands for any text. Can be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--no-access", description = "Leave out users, ACLs and quotas.")
    private boolean withoutAccess;

    @Override
    public Integer call() throws IOException, InterruptedException {
        BackupResult saved;
        try (Nodes nodes = main.nodes();
                Progress progress = main.progress()) {
            ClusterBackup backup = new ClusterBackup(
                    main.admin(),
                    nodes,
                    main.timeout(),
                    (topic, records) -> progress.show(NumberFormat.of(records, "record") + ", now " + topic));
            saved = backup.write(folder, new TopicSelection(topics), !withoutAccess);
        }
        return print(main, "Saved", saved);
    }

    /** Returns the exit code. */
    static int print(Main main, String verb, BackupResult result) {
        Manifest backup = result.content();
        if (main.out().json()) {
            main.out().json(backup);
        } else {
            main.out()
                    .say(verb + " " + NumberFormat.of(backup.topics().size(), "topic") + " with "
                            + NumberFormat.of(backup.records(), "record") + ", and the offsets of "
                            + NumberFormat.of(backup.groups().size(), "group") + ".");
        }
        result.notes().forEach(main.out().json() ? main::warn : main.out()::say);
        return (result.isPartial() ? ExitCode.PARTLY : ExitCode.DONE).number();
    }
}
