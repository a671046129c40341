package io.jofka.node.live.metrics;

/** The verdict on the free space of a node's disk, which the alert and the console show. */
enum DiskState {
    /** The size of the disk cannot be read. */
    UNKNOWN,
    OK,
    LOW,
    CRITICAL;

    static DiskState of(double freeBytes, double totalBytes) {
        double free = freeBytes / totalBytes;
        return !Double.isFinite(free) ? UNKNOWN : free < 0.05 ? CRITICAL : free < 0.15 ? LOW : OK;
    }
}
