package io.jofka.node.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;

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
        byte[] random = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(random);
        String password = HexFormat.of().formatHex(random);
        write(directory, MODE, "enforce\n");
        write(directory, PROTECTION, "Delete this file to let producers change the schemas of typed topics.\n");
        write(directory, USERS, NAME + ":" + password + "\n");
        write(directory, PASSWORD, password);
        return true;
    }

    private static void write(Path directory, String name, String content) throws IOException {
        CertificateDirectory.write(directory.resolve(name), content.getBytes(StandardCharsets.US_ASCII));
    }
}
