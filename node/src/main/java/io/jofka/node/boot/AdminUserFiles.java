package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The files with the first user of a new cluster, beside its certificates. */
final class AdminUserFiles {
    static final String NAME = "admin";
    static final String PASSWORD = "admin.password";

    /** For {@code jofka.security.bootstrap-file}. */
    private static final String USERS = "users";

    /** The {@code jofka.security.mode} for clusters that begin with this user; the launcher reads it. */
    private static final String MODE = "mode";

    /** While this file exists, the launcher sets {@code jofka.registry.protect-typed-topics}. */
    private static final String PROTECTION = "protect-typed-topics";

    private static final int PASSWORD_BYTES = 16;

    private AdminUserFiles() {}

    /** Returns false if the user exists: its password is kept. */
    static boolean create(Path directory) throws IOException {
        if (Files.exists(directory.resolve(PASSWORD))) {
            return false;
        }
        Path users = directory.resolve(USERS);
        Optional<String> known = Files.exists(users) ? passwordIn(BootstrapUsers.read(users)) : Optional.empty();
        if (known.isPresent()) {
            // the cluster would not know a new one
            write(directory, PASSWORD, known.get());
            return false;
        }
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        write(directory, MODE, "enforce\n");
        write(directory, PROTECTION, "Delete this file to let producers change the schemas of typed topics.\n");
        write(directory, USERS, NAME + ":" + password + "\n");
        write(directory, PASSWORD, password);
        return true;
    }

    private static Optional<String> passwordIn(List<BootstrapUsers.Entry> users) {
        return users.stream()
                .filter(user -> user.name().equals(NAME) && user.credentials().isEmpty())
                .map(BootstrapUsers.Entry::password)
                .findFirst();
    }

    /**
     * Fails if the file with the first users has another password than the file beside it, with which operators log in.
     * They keep only that one current, so a new cluster would get a password that has been retired.
     */
    static void requireSamePassword(Path file, List<BootstrapUsers.Entry> users) {
        Path current = file.resolveSibling(PASSWORD);
        Optional<String> first = passwordIn(users);
        try {
            if (first.isPresent()
                    && Files.exists(current)
                    && !TextFiles.read(current).strip().equals(first.get().strip())) {
                throw new StartFailure(
                        file + " has another password for " + NAME + " than " + current
                                + ". Write the one that the cluster shall have into both.",
                        null);
            }
        } catch (IOException e) {
            throw new StartFailure(TextFiles.describe(e), e);
        }
    }

    private static void write(Path directory, String name, String content) throws IOException {
        CertificateDirectory.write(directory.resolve(name), content.getBytes(StandardCharsets.UTF_8));
    }
}
