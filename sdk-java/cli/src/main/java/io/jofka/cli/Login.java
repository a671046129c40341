package io.jofka.cli;

import io.jofka.api.TextFiles;
import io.jofka.sdk.Credentials;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where the command line gets the user's password from. It is never an argument: other users could see it. */
final class Login {
    private static final String VARIABLE = "JOFKA_PASSWORD";

    private Login() {}

    /** @param user empty to call without credentials */
    static Credentials of(String user, Optional<Path> passwordFile) throws IOException {
        if (user.isEmpty()) {
            return Credentials.none();
        }
        if (passwordFile.isPresent()) {
            return Credentials.basic(user, password(passwordFile.get()));
        }
        String variable = System.getenv(VARIABLE);
        if (variable != null) {
            return Credentials.basic(user, variable);
        }
        char[] typed = ask("Password of " + user + ": ");
        if (typed == null) {
            throw new IllegalArgumentException(
                    "the password of " + user + " is missing: set --password-file or " + VARIABLE);
        }
        return Credentials.basic(user, new String(typed));
    }

    @SuppressWarnings("SystemConsoleNull") // null before Java 22, if there is no terminal
    private static char @Nullable [] ask(String question) {
        Console console = System.console();
        return console == null || !Terminal.isStdinTerminal() ? null : console.readPassword("%s", question);
    }

    /** The first line of the file. */
    static String password(Path file) throws IOException {
        return TextFiles.read(file).lines().findFirst().orElse("");
    }
}
