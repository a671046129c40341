package io.jofka.node.tier.store;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads that tell missing and damaged objects from an unreachable store: only the latter fails a future. */
public record VerifiedReads(ObjectStore store) {
    /** A read that fails verification is retried, since the bytes may have been corrupted in transit. */
    private static final int ATTEMPTS = 3;

    public interface Decoder<T> {
        T decode(byte[] bytes) throws IOException;
    }

    /** Empty if the object is missing or damaged; {@code damage} is told about the latter. */
    public <T> CompletableFuture<Optional<T>> read(
            String key, long from, int length, Decoder<T> decoder, Consumer<String> damage) {
        return read(() -> store.get(key, from, length), decoder, damage, ATTEMPTS)
                .exceptionallyCompose(failure -> (failure instanceof CompletionException ? failure.getCause() : failure)
                                instanceof NoSuchFileException
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private static <T> CompletableFuture<Optional<T>> read(
            Supplier<CompletableFuture<byte[]>> get, Decoder<T> decoder, Consumer<String> damage, int attempts) {
        return get.get().thenCompose(bytes -> {
            try {
                return CompletableFuture.completedFuture(Optional.of(decoder.decode(bytes)));
            } catch (IOException e) {
                if (attempts > 1) {
                    return read(get, decoder, damage, attempts - 1);
                }
                damage.accept(e.getMessage() + ".");
                return CompletableFuture.completedFuture(Optional.empty());
            }
        });
    }

    /** Visits the objects below a folder that come after a key. */
    public CompletableFuture<Void> list(String directory, String after, Consumer<ObjectStore.Entry> visitor) {
        return store.list(directory, after).thenCompose(page -> {
            page.forEach(visitor);
            return page.isEmpty()
                    ? CompletableFuture.allOf()
                    : list(directory, page.getLast().key(), visitor);
        });
    }

    /** The sizes of all objects below a folder, by key. Blocks. */
    public NavigableMap<String, Long> sizes(String directory) {
        NavigableMap<String, Long> sizes = new TreeMap<>();
        list(directory, "", entry -> sizes.put(entry.key(), entry.bytes())).join();
        return sizes;
    }
}
