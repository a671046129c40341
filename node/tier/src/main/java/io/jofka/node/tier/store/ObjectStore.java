package io.jofka.node.tier.store;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Port for a bucket or folder; keys are relative to its prefix. No call blocks or throws, and each completes within a
 * time limit, on a thread that may block. A call that failed may still take effect, even much later. Thread-safe.
 */
public interface ObjectStore {
    /** Stores an object atomically and durably. */
    CompletableFuture<Void> put(String key, Content content);

    /**
     * Reads up to {@code length} bytes; fewer at the end of the object. The caller must verify them. Fails with {@link
     * java.nio.file.NoSuchFileException} if the store is reachable and does not have the object.
     */
    CompletableFuture<byte[]> get(String key, long from, int length);

    /**
     * One page of the objects below a folder, at any depth and sorted by key; empty at the end. It may lag behind changes.
     *
     * @param directory ends with a slash, or is empty
     * @param after the last key of the previous page, or empty
     */
    CompletableFuture<List<Entry>> list(String directory, String after);

    /** The names of the folders directly below a folder, without slashes. */
    CompletableFuture<List<String>> directories(String directory);

    /** Succeeds if the object does not exist. */
    CompletableFuture<Void> delete(String key);

    record Entry(String key, long bytes) {}

    /** @param md5 in Base64; the store rejects bytes that do not match it */
    record Content(long bytes, String md5, Source source) {
        public static Content of(byte[] bytes) {
            return new Content(
                    bytes.length,
                    Base64.getEncoder().encodeToString(digest().digest(bytes)),
                    () -> new ByteArrayInputStream(bytes));
        }

        public static MessageDigest digest() {
            try {
                return MessageDigest.getInstance("MD5");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Opened once for each attempt. Its reader must not be interrupted, which would close the files of a log. */
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }
}
