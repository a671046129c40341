package io.jofka.tests.product;

import io.jofka.tests.harness.Folders;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads plans that were saved or written by hand. */
public final class PlanFiles {
    /** The plans that CI runs. */
    public static final String SAVED = "tests/src/test/resources/plans";

    private PlanFiles() {}

    /** Reads a file, or all files below a directory except the logs of plans and hidden files. */
    public static SequencedMap<String, Plan> read(String given) {
        Path path = Folders.root().resolve(given);
        SequencedMap<String, Plan> plans = new TreeMap<>();
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.equals(path)) {
                    plans.put(file.getFileName().toString(), parse(file));
                } else if (!file.getFileName().toString().matches("\\..*|.*\\.log")) {
                    plans.put(path.relativize(file).toString(), parse(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the plans of " + path, e);
        }
        return plans;
    }

    private static Plan parse(Path file) throws IOException {
        try {
            return Actions.parse(Files.readString(file));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Folders.root().relativize(file) + ": " + e.getMessage(), e);
        }
    }
}
