package io.jofka.node.tier.store;

import java.io.IOException;

/**
 * A store to which this cluster writes, with its guards.
 *
 * @param url empty if the node has none
 * @param unchecked only for reading
 */
public record OwnStore(String url, ObjectStore unchecked, CheckedStore checked, LeasedStore leased) {
    private static final System.Logger LOG = System.getLogger(OwnStore.class.getName());

    /** Finds or creates the cluster's generation when the node starts. If that fails, a later check does it. Blocks. */
    public void connect() {
        try {
            if (!url.isEmpty()) {
                checked.generation();
            }
        } catch (IOException | InterruptedException e) {
            LOG.log(System.Logger.Level.WARNING, "the node uses " + url + " later: " + e.getMessage());
        }
    }

    /** Checks the store and the lease, if that is due. Blocks; called by one thread. */
    public void check() {
        checked.check();
        leased.check();
    }
}
