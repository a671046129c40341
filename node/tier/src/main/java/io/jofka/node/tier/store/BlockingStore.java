package io.jofka.node.tier.store;

import java.io.IOException;
import java.util.List;

/** The calls of {@link ObjectStore} in blocking form. Failures have messages for operators. Thread-safe. */
public interface BlockingStore {
    /** Entries in a page of a list. */
    int PAGE = 10_000;

    void put(String key, ObjectStore.Content content) throws IOException;

    byte[] get(String key, long from, int length) throws IOException;

    List<ObjectStore.Entry> list(String directory, String after) throws IOException;

    List<String> directories(String directory) throws IOException;

    void delete(String key) throws IOException;
}
