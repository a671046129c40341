package io.jofka.cli;

import static io.jofka.cli.Column.text;

import io.jofka.api.model.Principal;
import io.jofka.api.model.User;
import io.jofka.sdk.admin.UserAdmin;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "user", addMethodSubcommands = false, description = "Manage the users of the cluster.")
final class UserCommands {
    private static final String USER = "USER";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private UserAdmin users() {
        return main.admin().users();
    }

    @Command(description = "List users.")
    void list() {
        main.out().list(users().list(), text(USER, User::name), text("MECHANISMS", User::mechanisms));
    }

    @Command(description = "Create a user or set their password.")
    void set(
            @Parameters(paramLabel = USER) String user,
            @Nullable
                    @Option(
                            names = "--new-password-file",
                            paramLabel = "FILE",
                            description = "File with the password; without it, the cluster creates one and prints it.")
                    Path file)
            throws IOException {
        User set = file == null ? users().setNewPassword(user) : users().setPassword(user, Login.password(file));
        main.out().details(set);
    }

    @Command(description = "Delete a user.")
    void delete(@Parameters(paramLabel = USER) String user) {
        users().delete(user);
        main.out().printMessage("User " + user + " was deleted.");
    }

    @Command(description = "Show as whom you are logged in.")
    void whoami() {
        Principal self = users().whoami();
        main.out().details(self);
    }
}
