package io.jofka.cli;

import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "produce",
        description =
                "Send the lines, rows or JSON values of files or of standard input as records. gzip is unpacked. For a topic with a schema, values are plain JSON.",
        footer = {
            "%nExamples:",
            "  echo hello | jofka produce greetings",
            "  jofka produce orders --key-separator : orders.txt",
            "  jofka produce orders --key-field id orders.csv",
            "  jofka consume orders -f json -e | jofka produce copy"
        })
final class ProduceCommand implements Callable<Integer> {
    private static final Path STANDARD_INPUT = Path.of("-");

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic = "";

    @Parameters(index = "1..*", paramLabel = "FILE", description = "Files to read; default or -: standard input.")
    private List<Path> files = List.of(STANDARD_INPUT);

    @Mixin
    private LoadOptions options = new LoadOptions();

    @Option(
            names = "--resume",
            paramLabel = "ID",
            description = "Store the rest of the files of a command that has stopped and printed this id.")
    private Optional<String> resumed = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        requireReadable();
        boolean canResume = options.isIdempotent() && files.stream().allMatch(ProduceCommand::isRegular);
        Usage.rejectIf(resumed.isPresent() && !canResume, "--resume needs regular files and --acks all");
        String id = resumed.orElseGet(() -> UUID.randomUUID().toString());
        try (Nodes nodes = main.nodes();
                Progress progress = main.progress()) {
            LoadRequests requests = new LoadRequests(main, nodes, progress, topic, options, id, canResume);
            main.interruption().onRequest(requests::interrupt);
            for (Path file : files) {
                // the node checks each file before it stores it, but a fault in a later one must store nothing either
                if (isRegular(file) && !file.equals(files.getFirst())) {
                    requests.check(file);
                }
            }
            for (Path file : files) {
                load(requests, file);
            }
            progress.clear();
            if (main.out().json()) {
                main.out().json(new TreeMap<>(Map.of("topic", topic, "records", requests.stored())));
            }
            main.out().printMessage("Sent " + NumberFormat.of(requests.stored(), "record") + " to " + topic + ".");
        }
        return ExitCode.DONE.number();
    }

    private void load(LoadRequests requests, Path file) throws IOException, InterruptedException {
        if (isRegular(file)) {
            requests.load(file);
        } else if (file.equals(STANDARD_INPUT)) {
            if (Terminal.isStdinTerminal()) {
                main.err().println("Enter one record per line; press Ctrl-D to finish.");
            }
            new PipeLoad(requests, main.interruption(), "standard input").run(main.in());
        } else {
            try (InputStream in = Files.newInputStream(file)) {
                new PipeLoad(requests, main.interruption(), file.toString()).run(in);
            }
        }
    }

    private static boolean isRegular(Path file) {
        return !file.equals(STANDARD_INPUT) && Files.isRegularFile(file);
    }

    private void requireReadable() throws IOException {
        for (Path file : files) {
            if (!file.equals(STANDARD_INPUT) && !Files.exists(file)) {
                throw new IOException("no such file: " + file);
            } else if (!file.equals(STANDARD_INPUT) && (Files.isDirectory(file) || !Files.isReadable(file))) {
                throw new IOException(file + (Files.isDirectory(file) ? " is a directory" : " is not readable"));
            }
        }
    }
}
