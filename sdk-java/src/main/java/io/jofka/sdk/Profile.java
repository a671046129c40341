package io.jofka.sdk;

import io.jofka.api.TextFiles;
import io.jofka.sdk.http.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Connection settings in a file, so that programs and the command line need not repeat them. Its lines have the form
 * {@code key=value}; paths are relative to its folder.
 *
 * @param server address of a node, or several separated by commas
 * @param ca PEM file with the certificate authorities to trust
 * @param user logs in with the password of {@code password-file}
 * @param tokenFile logs in with the token in this file, which is read for each request
 * @param certificate PEM file with the certificate and the key of the client
 */
public record Profile(
        String server,
        Optional<Path> ca,
        String user,
        Optional<Path> passwordFile,
        Optional<Path> tokenFile,
        Optional<Path> certificate) {
    /** A key, and a value with or without quotes; a comment may follow. */
    private static final Pattern LINE = Pattern.compile("([\\w-]+)\\h*[=:]\\h*(?:([\"'])(.*?)\\2|(.*?))(?:\\h+#.*)?");

    private static final List<String> KEYS =
            List.of("server", "ca", "user", "password-file", "token-file", "certificate");

    /** No settings. */
    public static final Profile NONE =
            new Profile("", Optional.empty(), "", Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * Reads a profile.
     *
     * @param name of a file in {@code ~/.jofka/profiles}, or a path
     * @throws IllegalArgumentException if there is no such profile, or it has invalid settings
     */
    public static Profile read(String name) {
        Path file = name.contains("/") || name.contains("\\") ? Path.of(withHome(name)) : named(name);
        Map<String, String> values = new HashMap<>();
        try {
            int number = 0;
            for (String line : TextFiles.read(file).lines().toList()) {
                number++;
                String text = line.replaceAll("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$", "");
                if (!text.isEmpty() && !text.startsWith("#")) {
                    add(values, text, file + ", line " + number);
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the profile cannot be read: " + e.getMessage(), e);
        }
        return new Profile(
                values.getOrDefault("server", ""),
                path(file, values, "ca"),
                values.getOrDefault("user", ""),
                path(file, values, "password-file"),
                path(file, values, "token-file"),
                path(file, values, "certificate"));
    }

    private static void add(Map<String, String> values, String line, String place) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches() || !KEYS.contains(parts.group(1))) {
            throw new IllegalArgumentException(place + " must be one of " + String.join("=..., ", KEYS) + "=...");
        }
        String value = parts.group(2) == null ? parts.group(4) : parts.group(3);
        if (values.put(parts.group(1), value) != null) {
            throw new IllegalArgumentException(place + " sets " + parts.group(1) + " again");
        }
        try {
            if (parts.group(1).equals("server") && !value.isEmpty()) {
                ClientConfig.of(value);
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(place + ": " + e.getMessage(), e);
        }
    }

    /** The JVM's home folder comes from the user database, which may differ from HOME. */
    private static Path named(String name) {
        Path usual = Path.of(System.getProperty("user.home"), ".jofka", "profiles", name);
        return Files.exists(usual) ? usual : Path.of(withHome("~/.jofka/profiles/" + name));
    }

    private static String withHome(String path) {
        return path.startsWith("~/")
                ? Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home")) + path.substring(1)
                : path;
    }

    private static Optional<Path> path(Path profile, Map<String, String> values, String key) {
        return Optional.ofNullable(values.get(key))
                .filter(text -> !text.isEmpty())
                .map(text -> profile.toAbsolutePath().resolveSibling(withHome(text)));
    }

    /** The settings of a client with this profile. */
    public ClientConfig config() {
        String local = usesTls() ? "https://localhost:8080" : "http://localhost:8080";
        ClientConfig config = ClientConfig.of(server.isEmpty() ? local : server).credentials(credentials());
        return usesTls() ? config.tls(TlsFiles.context(ca, certificate)) : config;
    }

    private boolean usesTls() {
        return ca.isPresent() || certificate.isPresent();
    }

    private Credentials credentials() {
        if (!user.isEmpty()) {
            return Credentials.basic(
                    user,
                    firstLine(passwordFile.orElseThrow(() ->
                            new IllegalArgumentException("the profile of user " + user + " needs password-file"))));
        }
        return tokenFile.map(file -> Credentials.bearer(() -> firstLine(file))).orElseGet(Credentials::none);
    }

    private static String firstLine(Path file) {
        try {
            return TextFiles.read(file).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException("the file " + file + " cannot be read", e);
        }
    }
}
