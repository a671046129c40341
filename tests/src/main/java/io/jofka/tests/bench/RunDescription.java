package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The machine, the versions and the options of a report, as lines of {@code name=value} beside its figures. */
final class RunDescription {
    static final String FILE = "run.txt";

    private static final String UNKNOWN = "unknown";

    private RunDescription() {}

    static void write(Path directory, BenchOptions options) throws IOException {
        Map<String, Object> facts = new TreeMap<>();
        facts.put("cpu", find(Path.of("/proc/cpuinfo"), "model name\\s*: (.+)"));
        facts.put("cores", Runtime.getRuntime().availableProcessors());
        long memoryKiB = Long.parseLong(find(Path.of("/proc/meminfo"), "MemTotal: *(\\d+)"));
        facts.put("memory", Math.round(memoryKiB / (double) (1 << 20)));
        Path data = Path.of(System.getProperty("java.io.tmpdir"));
        facts.put("file-system", Files.getFileStore(data).type());
        facts.put("kernel", System.getProperty("os.version"));
        facts.put(
                "java",
                Runtime.version().version().stream().map(String::valueOf).collect(Collectors.joining(".")));
        facts.put("kafka", find(Folders.root().resolve("tests/bench/pom-kafka.xml"), "kafka_.*?<version>(.+?)<"));
        facts.put(
                "commit",
                output("git", "describe", "--always", "--dirty=, with changes", "--exclude=*")
                        .orElse(UNKNOWN));
        facts.put("node", output("node", "--version").orElse(UNKNOWN).replace("v", ""));
        facts.put("rabbitmq", rabbitVersion());
        boolean hasCache = LauncherOptions.of(options, Map.of()).stream().anyMatch(jvm -> jvm.contains("AOTCache"));
        facts.put("startup-cache", hasCache ? "with" : "without");
        facts.put("date", LocalDate.now(ZoneOffset.UTC));
        facts.put("rounds", Rounds.count(options));
        facts.put("slow-rounds", ReportPart.slowRounds(options));
        facts.put("seconds", Rounds.seconds(options, Rounds.USUAL_SECONDS));
        Files.write(
                directory.resolve(FILE),
                facts.entrySet().stream().map(Object::toString).toList());
    }

    static Map<String, String> read(Path directory) throws IOException {
        return Files.readAllLines(directory.resolve(FILE)).stream()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static String find(Path file, String pattern) throws IOException {
        return firstGroup(Files.readString(file), pattern);
    }

    private static String firstGroup(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** From the name of its main plugin, since {@code rabbitmqctl version} leaves a daemon behind. */
    private static String rabbitVersion() throws IOException {
        Optional<Path> program = Commands.find("rabbitmq-server");
        Path plugins = program.isPresent() ? program.get().toRealPath().resolveSibling("../plugins") : null;
        if (plugins == null || !Files.isDirectory(plugins)) {
            return UNKNOWN;
        }
        try (Stream<Path> files = Files.list(plugins)) {
            return firstGroup(files.toList().toString(), "/rabbit-(\\d+(\\.\\d+)+)");
        }
    }

    private static Optional<String> output(String... command) {
        return Commands.find(command[0])
                .map(_ -> Commands.run(Duration.ofMinutes(1), List.of(command)))
                .filter(result -> result.exit() == 0)
                .map(result -> result.out().strip());
    }
}
