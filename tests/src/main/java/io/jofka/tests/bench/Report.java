package io.jofka.tests.bench;

import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Measures all that docs/reference/performance.md shows, and writes that page. tests/README.md explains the arguments. */
public final class Report {
    private static final List<Part> PARTS = List.of(
            new Part("single", 1, ReportPart::single),
            new Part("connections", 1, ReportPart::connections),
            new Part("tail", 1, ReportPart::tail),
            new Part("batches", 1, ReportPart::batches),
            new Part("backlog", 1, ReportPart::backlog),
            new Part("posts", 1, ReportPart::posts),
            new Part("queues", 1, ReportPart::queues),
            new Part("transactions", 1, ReportPart::transactions),
            new Part("cluster-single", 3, ReportPart::clusterSingle),
            new Part("cluster-batches", 3, ReportPart::clusterBatches),
            new Part("failover", 3, ReportPart::failover),
            new Part("start", 0, (part, _) -> part.start()));

    private static final Set<String> OTHER_WORDS = Set.of("smoke", "render", "noreplicated");
    private static final Set<String> SETTINGS = Set.of("out", "runs", "seconds", "warm", "earlier", "jvm");

    private final BenchOptions options;
    private final Path directory;
    private final List<String> tables = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private @Nullable ReportServers servers;

    /** @param nodes the size of the shared servers that it needs */
    private record Part(String name, int nodes, BiConsumer<ReportPart, ReportServers> work) {}

    private Report(BenchOptions options) {
        this.options = options;
        String now = LocalDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
        directory = options.out(Folders.root().resolve("tests/results/report-" + now));
    }

    public static void main(String[] args) throws IOException {
        BenchOptions options = new BenchOptions(args);
        Set<String> unknown = new TreeSet<>(options.words());
        PARTS.forEach(part -> unknown.remove(part.name));
        unknown.removeAll(OTHER_WORDS);
        options.names().stream().filter(name -> !SETTINGS.contains(name)).forEach(unknown::add);
        if (!unknown.isEmpty()) {
            System.err.println("Unknown arguments: " + String.join(", ", unknown) + ". The parts are "
                    + PARTS.stream().map(Part::name).collect(Collectors.joining(", ")) + "; see tests/README.md.");
            System.exit(2);
        }
        if (options.has("render")) {
            ReportPages.write(Folders.root(), options.out(Folders.root().resolve(ReportPages.FIGURES)));
            return;
        }
        System.exit(new Report(options).run() ? 0 : 1);
    }

    private boolean run() throws IOException {
        List<Part> named = PARTS.stream().filter(part -> options.has(part.name)).toList();
        Files.createDirectories(directory);
        if (named.isEmpty() || !Files.exists(directory.resolve(RunDescription.FILE))) {
            RunDescription.write(directory, options);
        }
        try {
            for (Part part : named.isEmpty() ? PARTS : named) {
                measure(part);
            }
        } finally {
            stopServers();
        }
        tables.forEach(System.out::println);
        System.out.println("The figures are in " + directory + ".");
        if (!failed.isEmpty()) {
            System.out.printf(
                    "These parts have failed: %1$s. To complete the figures and then write the page, run%n"
                            + "  tests/bench/report %1$s out=%2$s && tests/bench/report render out=%2$s%n",
                    String.join(" ", failed), directory);
        } else if (options.words().isEmpty() && Set.of("out").containsAll(options.names())) {
            ReportPages.write(Folders.root(), directory);
        }
        return failed.isEmpty();
    }

    /** The figures of a part get their final name only when it has ended, so that no page is made of some of its rounds. */
    private void measure(Part part) throws IOException {
        Path complete = directory.resolve(part.name + ".tsv");
        Path partial = directory.resolve(part.name + ".partial");
        Files.deleteIfExists(complete);
        Files.deleteIfExists(partial);
        long started = System.nanoTime();
        Figures figures = new Figures(partial);
        try (ReportPart work = new ReportPart(figures, options)) {
            part.work.accept(work, serversOf(part.nodes));
            Files.move(partial, complete);
        } catch (RuntimeException | AssertionError | IOException e) {
            e.printStackTrace(System.err);
            failed.add(part.name);
            if (servers != null && (part.name.equals("failover") || !servers.areAlive())) {
                stopServers();
            }
        }
        String title = "%s, %d s".formatted(part.name, Math.round((System.nanoTime() - started) / 1e9));
        System.out.println("# " + title);
        tables.add("## " + title + "\n" + figures.table());
    }

    private ReportServers serversOf(int nodes) {
        if (servers == null || servers.nodes() != nodes) {
            stopServers();
            servers = ReportServers.start(options, nodes);
        }
        return servers;
    }

    private void stopServers() {
        if (servers != null) {
            servers.close();
            servers = null;
        }
    }
}
