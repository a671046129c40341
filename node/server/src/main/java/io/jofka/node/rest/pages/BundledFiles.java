package io.jofka.node.rest.pages;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.ByteArrayInputStream;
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
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The files of the web console or the manual, in a directory of the class path. Each is read on first use and then kept in
 * memory, compressed. Thread-safe.
 */
final class BundledFiles {
    /** Both use inline styles and load small images from data URLs. More sources of connections can be appended. */
    static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; "
            + "img-src 'self' data:; font-src 'self'; manifest-src 'self'; base-uri 'none'; "
            + "form-action 'none'; frame-ancestors 'none'; connect-src 'self'";

    static final String INDEX = "index.html";

    /** The files in this directory have a hash in their names and never change. */
    static final String ASSETS = "assets/";

    /** Matches only files inside the folder: no parent paths, no directories. */
    private static final Pattern NAME = Pattern.compile("([\\w-][\\w.-]*/)*[\\w@-][\\w.-]*");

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

    private final String directory;
    private final Map<String, Content> read = new ConcurrentHashMap<>();

    /** The directory has a trailing slash. */
    BundledFiles(String directory) {
        this.directory = directory;
    }

    /**
     * A file in the form in which browsers get it.
     *
     * @param tag strong entity tag, including its quotes
     */
    record Content(String type, byte[] gzip, String tag, boolean isImmutable) {
        static Content of(String type, byte[] plain, boolean isImmutable) {
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
                gzip.write(plain);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String tag = "\"" + HexFormat.of().formatHex(digest(plain), 0, 12) + "\"";
            return new Content(type, packed.toByteArray(), tag, isImmutable);
        }

        byte[] plain() {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void send(ServerRequest request, ServerResponse response, String policy) {
            HtmlPage.addSecurityHeaders(response, policy);
            response.headers().add(HeaderNames.VARY, "Accept-Encoding");
            response.header(HeaderNames.ETAG, tag);
            response.header(
                    HeaderNames.CACHE_CONTROL, isImmutable ? "public, max-age=31536000, immutable" : "no-cache");
            if (has(request, HeaderNames.IF_NONE_MATCH, tag)) {
                response.status(Status.NOT_MODIFIED_304).send();
                return;
            }
            response.header(HeaderNames.CONTENT_TYPE, type);
            if (has(request, HeaderNames.ACCEPT_ENCODING, "gzip")) {
                response.header(HeaderNames.CONTENT_ENCODING, "gzip").send(gzip);
            } else {
                response.send(plain());
            }
        }
    }

    /** The part of the request's path after an address that has a trailing slash. */
    static String name(ServerRequest request, String address) {
        String path = request.prologue().uriPath().rawPath();
        return path.length() > address.length() ? path.substring(address.length()) : "";
    }

    /** Finds a file; empty if it does not exist or has a type that the pages do not need. */
    Optional<Content> find(String name) {
        Content known = read.get(name);
        if (known != null) {
            return Optional.of(known);
        }
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || !NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        try (InputStream in = BundledFiles.class.getClassLoader().getResourceAsStream(directory + name)) {
            if (in == null) {
                return Optional.empty();
            }
            Content content = Content.of(type, in.readAllBytes(), name.startsWith(ASSETS));
            read.put(name, content);
            return Optional.of(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean has(ServerRequest request, HeaderName header, String value) {
        return request.headers()
                .first(header)
                .filter(given -> given.contains(value))
                .isPresent();
    }

    private static byte[] digest(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
