package io.jofka.node.tier.store;

/**
 * A store to which this cluster writes, with its guards.
 *
 * @param url empty if the node has none
 * @param unchecked only for reading
 */
public record OwnStore(String url, ObjectStore unchecked, CheckedStore checked, LeasedStore leased) {
    /** Checks the store and the lease, if that is due. Blocks; called by one thread. */
    public void check() {
        checked.check();
        leased.check();
    }
}
