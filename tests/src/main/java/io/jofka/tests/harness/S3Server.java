package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An S3-compatible server on loopback, with one bucket and dummy keys. Nodes reach it through a proxy that injects faults.
 * {@link #keys} and {@link #read} bypass the proxy, and share no code with the node.
 */
public final class S3Server implements AutoCloseable {
    public static final String ACCESS_KEY = "testkey";
    public static final String SECRET_KEY = "testsecret";
    private static final String BUCKET = "/records";
    private static final String PREFIX = "jofka/";
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Path folder;
    private final int port = Ports.free();
    private final String address = "127.0.0.1:" + port;
    private final ServerProcess process;
    private final StoreProxy proxy;
    private final StoreProxy readOnly;

    private S3Server(Path folder, String command, Map<String, String> environment) {
        this.folder = folder;
        Folders.make(folder.resolve("data"));
        List<String> words = Stream.of(command.split(" "))
                .map(word -> word.replace("ADDRESS", address).replace("FOLDER", folder.toString()))
                .toList();
        process = ServerProcess.start(words.getFirst(), words, environment, _ -> true);
        Await.until(
                DEADLINE,
                process::tail,
                () -> Ports.accepts(port) && send("PUT", "", "").statusCode() == 200);
        try {
            proxy = new StoreProxy(port);
            readOnly = new StoreProxy(port);
            readOnly.isReadOnly = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static S3Server minio() {
        return minio(Folders.temporary("s3"));
    }

    /** @param folder is deleted at the end */
    public static S3Server minio(Path folder) {
        return new S3Server(
                folder,
                "minio server FOLDER/data --address ADDRESS --certs-dir FOLDER/certs",
                Map.of(
                        "MINIO_ROOT_USER",
                        ACCESS_KEY,
                        "MINIO_ROOT_PASSWORD",
                        SECRET_KEY,
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
    }

    /** The least capable store. */
    public static S3Server rclone() {
        return new S3Server(
                Folders.temporary("s3"),
                "rclone serve s3 FOLDER/data --addr ADDRESS --config /dev/null --auth-key " + ACCESS_KEY + ","
                        + SECRET_KEY,
                Map.of());
    }

    /** The value of {@code jofka.tier.url}. */
    public String url() {
        return "s3:/" + BUCKET + "/" + PREFIX;
    }

    /** The settings that point a node at this store. */
    public Map<String, String> settings() {
        return Map.of(
                "jofka.tier.url",
                url(),
                "jofka.tier.endpoint",
                "http://127.0.0.1:" + proxy.port(),
                "jofka.tier.region",
                "us-east-1",
                "jofka.tier.access-key",
                ACCESS_KEY,
                "jofka.tier.secret-key",
                SECRET_KEY);
    }

    public NodeOptions configure(NodeOptions options) {
        return configure(options, "jofka.tier.");
    }

    /** Makes this store the source of restores, at an endpoint that only lists and reads. */
    public NodeOptions asSource(NodeOptions options) {
        return configure(options, "jofka.restore.")
                .withProperty("jofka.restore.endpoint", "http://127.0.0.1:" + readOnly.port());
    }

    /** The number of changes that nodes have attempted at the endpoint of {@link #asSource}. */
    public long deniedWrites() {
        return readOnly.denied.get();
    }

    private NodeOptions configure(NodeOptions options, String prefix) {
        Map<String, String> environment = new HashMap<>(options.environment());
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        NodeOptions configured = options.withEnvironment(environment);
        for (Map.Entry<String, String> setting : settings().entrySet()) {
            configured = configured.withProperty(setting.getKey().replace("jofka.tier.", prefix), setting.getValue());
        }
        return configured;
    }

    /** Delays each request. */
    public void delay(Duration delay) {
        proxy.delay = delay;
    }

    /** Fails this share of the requests: half with status 500 and no effect, half by losing the response. */
    public void failing(double share) {
        proxy.failing = share;
    }

    /** Breaks all connections, and each new one. */
    public void down() {
        proxy.down(true);
    }

    /** Ends all faults, including the delay. */
    public void heal() {
        delay(Duration.ZERO);
        failing(0);
        proxy.down(false);
    }

    /** The number of requests that nodes have sent. */
    public long requests() {
        return proxy.requests.get();
    }

    /** All keys, sorted and relative to the prefix. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>();
        String next = "";
        do {
            String page = new String(get("", next + "list-type=2&prefix=" + encoded(PREFIX)), StandardCharsets.UTF_8);
            elements(page, "Key").forEach(key -> keys.add(key.substring(PREFIX.length())));
            next = elements(page, "NextContinuationToken")
                    .map(token -> "continuation-token=" + encoded(token) + "&")
                    .findFirst()
                    .orElse("");
        } while (!next.isEmpty());
        return keys.stream().sorted().toList();
    }

    /** @throws UncheckedIOException if the object does not exist */
    public byte[] read(String key) {
        return get("/" + PREFIX + key, "");
    }

    private static Stream<String> elements(String xml, String name) {
        return Pattern.compile("<" + name + ">([^<]+)<").matcher(xml).results().map(match -> match.group(1));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private byte[] get(String path, String query) {
        HttpResponse<byte[]> response = send("GET", path, query);
        if (response.statusCode() != 200) {
            throw new UncheckedIOException(
                    new IOException(response + ": " + new String(response.body(), StandardCharsets.UTF_8)));
        }
        return response.body();
    }

    /** Signs with Signature Version 4; the parameters must be sorted. */
    private HttpResponse<byte[]> send(String method, String path, String query) {
        try {
            String time = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
            String scope = time.substring(0, 8) + "/us-east-1/s3/aws4_request";
            String headers = "host;x-amz-content-sha256;x-amz-date";
            String body = sha256("");
            String canonical = String.join(
                    "\n",
                    method,
                    BUCKET + path,
                    query,
                    "host:" + address,
                    "x-amz-content-sha256:" + body,
                    "x-amz-date:" + time,
                    "",
                    headers,
                    body);
            byte[] key = ("AWS4" + SECRET_KEY).getBytes(StandardCharsets.UTF_8);
            for (String part : scope.split("/", -1)) {
                key = hmac(key, part);
            }
            String signature = HexFormat.of()
                    .formatHex(hmac(key, String.join("\n", "AWS4-HMAC-SHA256", time, scope, sha256(canonical))));
            return http.send(
                    HttpRequest.newBuilder(URI.create("http://" + address + BUCKET + path + "?" + query))
                            .method(method, HttpRequest.BodyPublishers.ofByteArray(new byte[0]))
                            .timeout(DEADLINE)
                            .header("x-amz-content-sha256", body)
                            .header("x-amz-date", time)
                            .header(
                                    "Authorization",
                                    "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                                            .formatted(ACCESS_KEY, scope, headers, signature))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException | InterruptedException | GeneralSecurityException e) {
            throw new IllegalStateException(process.tail(), e);
        }
    }

    private static String sha256(String text) throws GeneralSecurityException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        proxy.close();
        readOnly.close();
        http.shutdownNow();
        process.kill();
        Folders.delete(folder);
    }
}
