package io.jofka.tests.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** Makes the page on performance, its chart and the figures in the README from the templates and the figures of a report. */
final class ReportPages {
    /** The figures of the report that the pages show, so that a changed template needs no new measurement. */
    static final String FIGURES = "tests/bench/figures";

    private static final String TEMPLATES = "tests/bench/templates";
    private static final String BEGIN = "<!-- tests/bench/report writes the lines from here -->\n";
    private static final String END = "<!-- to here -->\n";

    private ReportPages() {}

    /** Returns the content of each file. */
    static Map<Path, String> render(Path root, ReportFigures figures) throws IOException {
        Path templates = root.resolve(TEMPLATES);
        List<ReportChart.Bar> bars = Files.readAllLines(templates.resolve("chart.tsv")).stream()
                .map(line -> line.split("\t", 2))
                .map(fields -> new ReportChart.Bar(fields[0], figures.ratio(fields[1])))
                .toList();
        Path readme = root.resolve("README.md");
        return Map.of(
                root.resolve("docs/reference/performance.md"),
                figures.fill(Files.readString(templates.resolve("performance.txt"))),
                root.resolve("docs/reference/performance.svg"),
                ReportChart.draw(bars),
                readme,
                replaceMarked(
                        Files.readString(readme), figures.fill(Files.readString(templates.resolve("readme.txt")))));
    }

    static String replaceMarked(String page, String lines) {
        int begin = page.indexOf(BEGIN);
        int end = page.indexOf(END, begin);
        if (begin < 0 || end < 0) {
            throw new IllegalArgumentException("the README lacks the lines " + BEGIN + " and " + END);
        }
        return page.substring(0, begin) + BEGIN + lines + page.substring(end);
    }

    /** Changes nothing if a figure is missing. */
    static void write(Path root, Path directory) throws IOException {
        for (Map.Entry<Path, String> file :
                render(root, ReportFigures.read(directory)).entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
            System.out.println("Wrote " + root.relativize(file.getKey()) + ".");
        }
        Path kept = Files.createDirectories(root.resolve(FIGURES));
        if (!Files.isSameFile(kept, directory)) {
            for (Path old : ReportFigures.files(kept)) {
                Files.delete(old);
            }
            for (Path file : ReportFigures.files(directory)) {
                Files.copy(file, kept.resolve(file.getFileName()));
            }
            Files.copy(
                    directory.resolve(RunDescription.FILE),
                    kept.resolve(RunDescription.FILE),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
