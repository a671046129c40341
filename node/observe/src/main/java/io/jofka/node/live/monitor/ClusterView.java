package io.jofka.node.live.monitor;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.live.metrics.PartitionHealth;
import io.jofka.node.metadata.ClusterImage;
import java.util.Map;
import java.util.function.IntSupplier;

/** The cluster as the metadata of this node describes it. Owned by the thread of {@link ClusterMonitor}. */
public final class ClusterView {
    private final int self;
    private final MetadataImages images;
    private final IntSupplier controller;
    private long healthIndex = Long.MIN_VALUE;
    private PartitionHealth health = new PartitionHealth(0, 0, 0, Map.of());

    /** @param controller returns the id of the active controller; -1 for none */
    public ClusterView(int self, MetadataImages images, IntSupplier controller) {
        this.self = self;
        this.images = images;
        this.controller = controller;
    }

    /** Id of this node. */
    int self() {
        return self;
    }

    ClusterImage image() {
        return images.current();
    }

    /** Calls this after each change of the metadata, on another thread. */
    void onChange(Runnable listener) {
        images.onChange((_, _) -> listener.run());
    }

    /** Id of the active controller; -1 for none. */
    int controller() {
        return controller.getAsInt();
    }

    /** Counted once for each image. */
    PartitionHealth health(ClusterImage image) {
        if (image.index() != healthIndex) {
            healthIndex = image.index();
            health = PartitionHealth.of(image);
        }
        return health;
    }
}
