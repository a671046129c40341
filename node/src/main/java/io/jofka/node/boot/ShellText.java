package io.jofka.node.boot;

import java.io.File;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands and quotes text as a shell does. */
public final class ShellText {
    private static final Pattern VARIABLE = Pattern.compile("^~(?=/|$)|\\$([A-Za-z_]\\w*)");

    private ShellText() {}

    /** Quotes a word for a shell command, if that is necessary. */
    public static String quote(Object word) {
        String text = word.toString();
        return text.matches("[A-Za-z0-9_./=:,@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /**
     * Expands {@code ~} and {@code $NAME} in a path; MicroProfile Config expands {@code ${NAME}}. Returns the path unchanged if a file has this very name.
     *
     * @throws IllegalArgumentException with the name of a variable that is not set
     */
    static String expand(String path, Map<String, String> environment) {
        Matcher found = VARIABLE.matcher(path);
        if (!found.find() || new File(path).exists()) {
            return path;
        }
        return found.replaceAll(match -> {
            String name = Objects.requireNonNullElse(match.group(1), "HOME");
            String value = environment.get(name);
            if (value == null) {
                throw new IllegalArgumentException(name);
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
