package io.jofka.node.tier;

import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.Lease;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;

/** The object with a revision of the pointers, by which a node that starts notices that its metadata is older than the store. Blocks. */
public record StoredRevision(ObjectStore store, String generation) {
    private static final Frame<Lease> FRAME = new Frame<>(0x4A544C53, Lease.parser());
    private static final int MAX_BYTES = 1_024;

    public void save(long revision) {
        byte[] bytes = FRAME.encode(Lease.newBuilder().setRevision(revision).build());
        store.put(key(), ObjectStore.Content.of(bytes)).join();
    }

    /** A revision that the generation has committed; zero if none is known. */
    public long read() {
        return new VerifiedReads(store)
                .read(key(), 0, MAX_BYTES, bytes -> FRAME.decode(key(), bytes), _ -> {})
                .join()
                .map(Lease::getRevision)
                .orElse(0L);
    }

    private String key() {
        return generation + "/cluster/lease";
    }
}
