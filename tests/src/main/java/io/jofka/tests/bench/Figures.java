package io.jofka.tests.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects results. Each is printed and appended to a file as a line: target, metric, config, value, unit. */
final class Figures {
    private final Path file;
    private final List<String> lines = new ArrayList<>();
    private boolean recording = true;

    Figures(Path file) {
        this.file = file;
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** While false (during warm-up), results are discarded. */
    void recording(boolean on) {
        recording = on;
    }

    void add(String target, String metric, String config, double value, String unit) {
        if (!recording) {
            return;
        }
        String line = String.format(Locale.ROOT, "%s\t%s\t%s\t%.4f\t%s", target, metric, config, value, unit);
        System.out.println(line);
        lines.add(line);
        try {
            Files.write(file, List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The results of this run; the file may also have those of others. */
    String table() {
        return FigureTable.render(lines);
    }
}
