package io.jofka.node.backup.folder;

import com.google.common.base.Suppliers;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupTransferCall;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tier.store.ObjectStore.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A folder of a client as a store. Each access becomes a call that the client fetches and answers. Unlike other stores, it blocks
 * its callers until then. Thread-safe.
 */
final class ClientFolder implements ObjectStore {
    /** A client that works on a long call asks for the next one now and then. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(20);

    private static final int MAX_FILES = 2_000_000;

    private record Call(BackupTransferCall request, byte[] content, CompletableFuture<byte[]> answer) {}

    private final Clock clock;
    private final int maxAnswerBytes;
    private final Supplier<NavigableMap<String, Long>> files = Suppliers.memoize(this::listAll);
    private final NavigableMap<Integer, Call> calls = new ConcurrentSkipListMap<>();
    private final AtomicInteger numbers = new AtomicInteger();

    /** Completes when there is a new call. */
    private volatile CompletableFuture<Boolean> news = new CompletableFuture<>();

    private volatile long heardNanos;
    private volatile boolean isAbandoned;

    ClientFolder(Clock clock, int maxAnswerBytes) {
        this.clock = clock;
        this.maxAnswerBytes = maxAnswerBytes;
        this.heardNanos = clock.nanos();
    }

    /** Stays true, since the calls have failed by then. */
    boolean isAbandoned() {
        if (clock.nanos() - heardNanos > MAX_SILENCE.toNanos()) {
            isAbandoned = true;
        }
        return isAbandoned;
    }

    /** The oldest open call, after a wait for one or for the end of the work. */
    Optional<BackupTransferCall> awaitCall(CompletableFuture<?> end, Duration wait) {
        heardNanos = clock.nanos();
        CompletableFuture<Boolean> next = new CompletableFuture<>();
        news = next;
        if (calls.isEmpty()) {
            var _ = CompletableFuture.anyOf(next, end)
                    .handle((_, _) -> true)
                    .completeOnTimeout(false, wait.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        heardNanos = clock.nanos();
        return Optional.ofNullable(calls.firstEntry())
                .map(first -> first.getValue().request());
    }

    /** An answer can be repeated. */
    void answer(int number, byte[] bytes) {
        Call call = calls.get(number);
        if (call != null && bytes.length > call.request().length()) {
            throw new ProblemException(
                    Fault.BODY_TOO_LARGE,
                    "The answer may have " + call.request().length() + " bytes.");
        } else if (call != null) {
            calls.remove(number);
            call.answer().complete(bytes);
        }
    }

    byte[] content(int number) {
        heardNanos = clock.nanos();
        return Optional.ofNullable(calls.get(number))
                .filter(call -> call.request().operation().equals(BackupTransferCall.WRITE))
                .orElseThrow(() -> new ProblemException(Fault.NOT_FOUND, "The transfer has no such call to write."))
                .content();
    }

    private byte[] call(String operation, String key, long from, int length, byte[] content) {
        int number = numbers.incrementAndGet();
        Call call = new Call(
                new BackupTransferCall(number, operation, key, from, length), content, new CompletableFuture<>());
        calls.put(number, call);
        news.complete(true);
        while (!isAbandoned()) {
            if (call.answer()
                    .handle((_, _) -> true)
                    .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                    .join()) {
                return call.answer().join();
            }
        }
        calls.remove(number);
        throw BackupContext.rejection("The client has not answered for " + MAX_SILENCE.toSeconds() + " seconds.");
    }

    private NavigableMap<String, Long> listAll() {
        NavigableMap<String, Long> all = new TreeMap<>();
        for (int before = -1; all.size() > before; ) {
            before = all.size();
            byte[] page =
                    call(BackupTransferCall.LIST, all.isEmpty() ? "" : all.lastKey(), 0, maxAnswerBytes, new byte[0]);
            for (String line : new String(page, StandardCharsets.UTF_8).lines().toList()) {
                if (!line.matches("\\d{1,18} .{1,1000}") || all.size() >= MAX_FILES) {
                    throw BackupContext.rejection(
                            "The list of files is invalid, or has more than " + MAX_FILES + " lines.");
                }
                all.put(line.substring(line.indexOf(' ') + 1), Long.valueOf(line.substring(0, line.indexOf(' '))));
            }
        }
        return all;
    }

    /** The sizes of all files at the time of the first access, by key. */
    NavigableMap<String, Long> files() {
        return files.get();
    }

    /** Whether the folder has a checksum for the file, which is missing or does not match. */
    boolean isDamaged(String key) {
        return call(BackupTransferCall.CHECK, key, 0, maxAnswerBytes, new byte[0]).length > 0;
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        try (InputStream in = content.source().open()) {
            byte[] bytes = in.readAllBytes();
            var _ = call(BackupTransferCall.WRITE, key, 0, bytes.length, bytes);
            return CompletableFuture.allOf();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        Long size = files().get(key);
        if (size == null) {
            return CompletableFuture.failedFuture(new NoSuchFileException(key));
        }
        long end = from + Math.min(size - from, Math.min(length, BackupStore.MAX_OBJECT_BYTES));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (long next = from; next < end; next += maxAnswerBytes) {
            bytes.writeBytes(
                    call(BackupTransferCall.READ, key, next, Math.clamp(end - next, 1, maxAnswerBytes), new byte[0]));
        }
        return CompletableFuture.completedFuture(bytes.toByteArray());
    }

    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        return CompletableFuture.completedFuture(
                below(directory).tailMap(after.isEmpty() ? directory : after, false).entrySet().stream()
                        .map(file -> new Entry(file.getKey(), file.getValue()))
                        .toList());
    }

    private NavigableMap<String, Long> below(String directory) {
        return files().subMap(directory, true, directory + Character.MAX_VALUE, false);
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return CompletableFuture.completedFuture(below(directory).keySet().stream()
                .filter(key -> key.indexOf('/', directory.length()) > 0)
                .map(key -> key.substring(directory.length(), key.indexOf('/', directory.length())))
                .distinct()
                .toList());
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return CompletableFuture.failedFuture(new IOException("A node deletes nothing in the folder of a client"));
    }
}
