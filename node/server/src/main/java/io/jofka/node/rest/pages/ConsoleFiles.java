package io.jofka.node.rest.pages;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * The few files of the web console. Each is read from the class path on first use and then kept in memory. Thread-safe.
 */
final class ConsoleFiles {
    private static final String DIRECTORY = "console/";
    /** Matches only files inside the folder: no parent paths, no directories. */
    private static final Pattern NAME = Pattern.compile("([A-Za-z0-9_-][A-Za-z0-9._-]*/)*[A-Za-z0-9_-][A-Za-z0-9._-]*");

    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("html", "text/html; charset=UTF-8"),
            Map.entry("js", "text/javascript; charset=UTF-8"),
            Map.entry("css", "text/css; charset=UTF-8"),
            Map.entry("svg", "image/svg+xml"),
            Map.entry("json", "application/json"),
            Map.entry("webmanifest", "application/manifest+json"),
            Map.entry("txt", "text/plain; charset=UTF-8"),
            Map.entry("png", "image/png"),
            Map.entry("ico", "image/x-icon"),
            Map.entry("woff2", "font/woff2"));

    private final Map<String, Content> read = new ConcurrentHashMap<>();

    /**
     * A file in the form in which it is sent.
     *
     * @param gzip empty if compression would not make it smaller
     * @param tag strong entity tag, including its quotes
     */
    record Content(String type, byte[] plain, Optional<byte[]> gzip, String tag) {}

    /** Finds a file; empty if it does not exist or has a type that the page does not need. */
    Optional<Content> find(String name) {
        Content known = read.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || !NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        try (InputStream in = ConsoleFiles.class.getClassLoader().getResourceAsStream(DIRECTORY + name)) {
            if (in == null) {
                return Optional.empty();
            }
            return Optional.of(read.computeIfAbsent(name, _ -> content(type, in)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Content content(String type, InputStream in) {
        try {
            byte[] plain = in.readAllBytes();
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
                gzip.write(plain);
            }
            String tag = "\"" + HexFormat.of().formatHex(digest(plain), 0, 12) + "\"";
            return new Content(
                    type,
                    plain,
                    packed.size() < plain.length * 9L / 10 ? Optional.of(packed.toByteArray()) : Optional.empty(),
                    tag);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
