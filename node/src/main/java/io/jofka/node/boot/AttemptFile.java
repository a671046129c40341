package io.jofka.node.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.TextFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The number of a cluster's last recovery on this machine. The metadata has that number too, but a snapshot of the data directory takes
 * it back. This file is in the user's state directory, which may survive.
 */
record AttemptFile(Path path) {
    static AttemptFile of(String clusterId) {
        Path state = variable("XDG_STATE_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(variable("HOME").orElse("."), ".local", "state"));
        return new AttemptFile(state.resolve("jofka/recoveries/" + URLEncoder.encode(clusterId, UTF_8) + ".txt"));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(Predicate.not(String::isEmpty));
    }

    /** 0 if there is no file. */
    int read() {
        try {
            String text = Files.exists(path) ? TextFiles.read(path).strip() : "0";
            if (!text.matches("[0-9]{1,2}")) {
                throw new StartFailure(path + " must contain the number of this cluster's recoveries so far.", null);
            }
            return Integer.parseInt(text);
        } catch (IOException e) {
            throw new StartFailure("Cannot read " + path + ": " + TextFiles.reason(e), e);
        }
    }

    /** Returns false after a warning if that fails: a container may have no writable home, and must still be recoverable. */
    boolean write(int attempt) {
        Path next = path.resolveSibling(path.getFileName() + ".tmp");
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            try (FileOutputStream out = new FileOutputStream(next.toFile())) {
                out.write((attempt + "\n").getBytes(UTF_8));
                out.getFD().sync();
            }
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException e) {
            System.err.println("warning: only the data directory counts this recovery, since " + path
                    + " cannot be written: " + TextFiles.reason(e));
            return false;
        }
    }
}
