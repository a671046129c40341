package io.jofka.node.tier.store;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tier.store.ObjectStore.Entry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of {@link ObjectStore}, with a folder and with real servers on loopback. */
@ParameterizedClass
@ValueSource(strings = {"folder", "minio", "rclone"})
final class StoreContractTest {
    private static final int PAGE = 10;
    private static final Content SMALL = Content.of(new byte[] {1, 2, 3});
    private static final List<Process> SERVERS = new ArrayList<>();
    private static String address = "";

    @TempDir
    static Path directory;

    private final String kind;
    private final ObjectStore store;

    StoreContractTest(String kind) throws IOException {
        this.kind = kind;
        Path own = Files.createTempDirectory(directory, "own");
        store = pooled(
                kind.equals("folder")
                        ? new DirectoryStore(own, PAGE)
                        : s3("records", "x=y/" + own.getFileName() + "/", "testkey", "testsecret"));
    }

    private static ObjectStore pooled(BlockingStore store) {
        return new PooledStore(() -> store, Duration.ofMinutes(2), new SimpleMeterRegistry());
    }

    private static S3Store s3(String bucket, String prefix, String accessKey, String secretKey) {
        return new S3Store(
                new Bucket(
                        bucket,
                        prefix,
                        "http://" + address,
                        "us-east-1",
                        Optional.of(() -> new Bucket.Keys(accessKey, secretKey, "")),
                        TestBuckets.DIRECT,
                        TestBuckets.DEFAULT_STORAGE),
                Duration.ofMinutes(1),
                UnaryOperator.identity(),
                PAGE);
    }

    @BeforeParameterizedClassInvocation
    static void start(String kind) throws IOException {
        if (kind.equals("folder")) {
            return;
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        Files.createDirectories(directory.resolve(kind + "/records"));
        String command = kind.equals("minio")
                ? "minio server ./minio --certs-dir certs --address "
                : "rclone serve s3 rclone --config /dev/null --auth-key testkey,testsecret --addr ";
        Path log = directory.resolve(kind + ".log");
        ProcessBuilder server = new ProcessBuilder((command + address).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        server.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        "testkey",
                        "MINIO_ROOT_PASSWORD",
                        "testsecret",
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_CALLHOME_ENABLE",
                        "off",
                        "MINIO_BROWSER",
                        "off"));
        try {
            SERVERS.add(server.start());
        } catch (IOException e) {
            assumeTrue(Boolean.getBoolean("tools.required"), kind + " is not installed");
            throw e;
        }
        ObjectStore store = pooled(s3("records", "", "testkey", "testsecret"));
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (store.directories("").handle((_, failure) -> failure != null).join()) {
            assertThat(Files.readString(log), System.nanoTime() - deadline < 0, is(true));
        }
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        SERVERS.forEach(server -> server.destroyForcibly().onExit().join());
    }

    private static Throwable failure(CompletableFuture<?> call) {
        return Objects.requireNonNull(
                assertThrows(CompletionException.class, call::join).getCause());
    }

    private List<String> keys(String below, String after) {
        return store.list(below, after).join().stream().map(Entry::key).toList();
    }

    @Test
    void rangesHaveTheBytesThatWereWrittenFromOnePass() {
        byte[] bytes = new byte[3_000_000];
        new Random(1).nextBytes(bytes);
        AtomicInteger passes = new AtomicInteger();
        store.put("a/b", new Content(bytes.length, Content.of(bytes).md5(), () -> {
                    passes.incrementAndGet();
                    return new ByteArrayInputStream(bytes);
                }))
                .join();
        assertThat(passes.get(), is(1));
        for (int from : List.of(0, 1, 1_234_567, bytes.length - 1, bytes.length)) {
            for (int length : List.of(0, 1, 70_000, Integer.MAX_VALUE)) {
                byte[] expected = Arrays.copyOfRange(bytes, from, from + Math.min(length, bytes.length - from));
                assertThat(
                        from + "+" + length,
                        Arrays.mismatch(store.get("a/b", from, length).join(), expected),
                        is(-1));
            }
        }
    }

    @Test
    void aDeletedObjectIsMissingAndCanBeDeletedAgain() {
        store.put("a/b/c", SMALL).join();
        assertThat(store.list("a/", "").join(), contains(new Entry("a/b/c", 3)));
        store.delete("a/b/c").join();
        store.delete("a/b/c").join();
        assertThat(failure(store.get("a/b/c", 0, 1)), instanceOf(NoSuchFileException.class));
        assertThat(keys("a/", ""), empty());
        assertThat(store.directories("").join(), empty());
    }

    @Test
    void aFailedUploadLeavesNoObject() {
        assertThat(
                failure(store.put("a", new Content(3, Content.of(new byte[3]).md5(), SMALL.source()))),
                instanceOf(IOException.class));
        assertThat(
                failure(store.put("b", new Content(3, SMALL.md5(), () -> {
                            throw new IOException("the log is closed");
                        })))
                        .getMessage(),
                containsString("the log is closed"));
        // rclone lists an upload until it notices the end of the connection
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!keys("", "").isEmpty()) {
            assertThat("an object remains", System.nanoTime() - deadline < 0, is(true));
        }
    }

    @Test
    void listsAreSortedAndContinueAfterAnyKey() {
        List<String> all = List.of("t.1/0/a", "t.1/1/a", "t.1/1/b", "t.1/10/a", "t.10/0/a", "t/a", "u");
        all.reversed().forEach(key -> store.put(key, SMALL).join());
        assertThat(keys("", ""), is(all));
        assertThat(keys("t.1/1/", ""), contains("t.1/1/a", "t.1/1/b"));
        assertThat(store.directories("").join(), containsInAnyOrder("t", "t.1", "t.10"));
        assertThat(store.directories("t.1/").join(), containsInAnyOrder("0", "1", "10"));
        for (int i = all.size() - 1; i >= 0; i--) {
            assertThat(keys("", all.get(i)), is(all.subList(i + 1, all.size())));
        }
        store.delete("t.1/1/b").join();
        assertThat(keys("t.1/", "t.1/1/b"), contains("t.1/10/a"));
    }

    @Test
    void pagesHaveEachKeyOnce() {
        List<String> all = IntStream.range(0, 3 * PAGE + 5)
                .mapToObj(i -> "t/" + i % 3 + "/" + i)
                .toList();
        all.forEach(key -> store.put(key, SMALL).join());
        List<String> listed = new ArrayList<>();
        for (List<String> page = keys("t/", "");
                !page.isEmpty() && listed.size() <= all.size();
                page = keys("t/", page.getLast())) {
            listed.addAll(page);
        }
        assertThat(listed, is(all.stream().sorted().toList()));
    }

    @Test
    void wrongSettingsAreNamedAndDoNotLookLikeMissingObjects() {
        Map<String, BlockingStore> wrong = kind.equals("folder")
                ? Map.of("Mount or create it", new DirectoryStore(directory.resolve("unmounted")))
                : Map.of(
                        "Create the bucket",
                        s3("other", "", "testkey", "testsecret"),
                        "jofka.tier.access-key",
                        s3("records", "", "wrongkey", "testsecret"),
                        "jofka.tier.secret-key",
                        s3("records", "", "testkey", "wrongsecret"));
        wrong.forEach((advice, other) -> {
            assertThat(failure(pooled(other).directories("")).getMessage(), containsString(advice));
            assertThat(failure(pooled(other).get("a", 0, 1)).getMessage(), containsString(advice));
        });
    }
}
