package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.UserTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the file with the first users: one {@code user:password} per line, or what {@link KafkaCredentials} reads. */
final class BootstrapUsers {
    private static final int MIN_PASSWORD = 8;

    /** The file is read only once, so a misread password could not be corrected. */
    private static final Pattern LIKELY_MISFORMATTED =
            Pattern.compile("[\"'\u201c\u201e].*[\"'\u201c\u201d]|.*\\s(#|//).*|(\\$(apr1|2[aby]|[156])\\$|\\{SHA}).*");

    private BootstrapUsers() {}

    private static String strip(String text) {
        return text.replaceAll("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$", "");
    }

    /** A user with a password, or with credentials computed from it. */
    record Entry(String name, String password, List<ScramCredential> credentials) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Entry> read(Path file) {
        List<String> lines;
        try {
            lines = TextFiles.read(file).lines().toList();
        } catch (IOException e) {
            throw new StartFailure(UserAccess.FIRST_USERS + " cannot be used: " + e.getMessage() + ".", e);
        }
        List<Entry> entries = new ArrayList<>();
        if (KafkaCredentials.isDump(lines)) {
            try {
                KafkaCredentials.read(lines)
                        .forEach((user, credentials) ->
                                entries.add(new Entry(user, "", List.copyOf(credentials.values()))));
            } catch (IllegalArgumentException e) {
                throw fault(file, String.valueOf(e.getMessage()), e);
            }
            checkNames(file, entries);
            return entries;
        }
        for (int i = 0; i < lines.size(); i++) {
            String line = strip(lines.get(i));
            if (line.isEmpty() || line.matches("(#|;|//).*")) {
                continue;
            }
            int colon = line.indexOf(':');
            String name = strip(line.substring(0, Math.max(0, colon)));
            String password = strip(line.substring(colon + 1));
            String location = "line " + (i + 1);
            if (name.isEmpty() || password.length() < MIN_PASSWORD) {
                throw fault(
                        file,
                        location + " must be user:password, with a password of at least " + MIN_PASSWORD
                                + " characters",
                        null);
            }
            if (LIKELY_MISFORMATTED.matcher(password).matches()
                    || LIKELY_MISFORMATTED.matcher(name).matches()
                    || name.equals("User")) {
                throw fault(
                        file,
                        location + " has quotes, a comment, a hash or the prefix User:; write only user:password",
                        null);
            }
            if (entries.stream().anyMatch(entry -> entry.name().equals(name))) {
                throw fault(file, location + " names " + name + " again", null);
            }
            entries.add(new Entry(name, password, List.of()));
        }
        if (entries.isEmpty()) {
            throw fault(file, "it is empty", null);
        }
        checkNames(file, entries);
        return entries;
    }

    /** Before any user is created: once there are users, the file is not read again. */
    private static void checkNames(Path file, List<Entry> entries) {
        for (Entry entry : entries) {
            UserTable.problem(entry.name()).ifPresent(problem -> {
                throw fault(file, problem + ", unlike '" + entry.name() + "'", null);
            });
        }
    }

    private static StartFailure fault(Path file, String reason, @Nullable Throwable cause) {
        return new StartFailure(UserAccess.FIRST_USERS + "=" + file + " cannot be used: " + reason + ".", cause);
    }
}
