package io.jofka.node.groups.coordinator;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Metadata of two topics, of which the offsets topic changes its leader and its number of partitions. */
public final class MovingLead implements MetadataImages {
    static final UUID OFFSETS = new UUID(1, 2);
    public static final UUID ORDERS = new UUID(1, 1);

    private static final int NO_TOPIC = -2;

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile ClusterImage current;
    public volatile ControllerContact contact = ControllerContact.CURRENT;

    public MovingLead(int leader) {
        current = new Snapshot(1, leader, 1);
    }

    public void move(int leader) {
        become(new Snapshot(current.index() + 1, leader, 1));
    }

    /** Adds partitions to the offsets topic; {@code leader} leads them all. */
    public void grow(int leader, int partitions) {
        become(new Snapshot(current.index() + 1, leader, partitions));
    }

    /** Nobody has used groups yet. */
    public void withoutOffsets() {
        become(new Snapshot(current.index() + 1, NO_TOPIC, 0));
    }

    private void become(ClusterImage after) {
        ClusterImage before = current;
        current = after;
        listeners.forEach(listener -> listener.changed(before, after));
    }

    @Override
    public ClusterImage current() {
        return current;
    }

    @Override
    public boolean await(long index, int timeoutMs) throws InterruptedException {
        return current.index() >= index;
    }

    @Override
    public ControllerContact contact() {
        return contact;
    }

    @Override
    public void onChange(Listener listener) {
        listeners.add(listener);
        listener.changed(new Snapshot(0, -1, 1), current);
    }

    private record Snapshot(long index, int leader, int partitions) implements BareImage {
        private static TopicImage topic(String name, UUID id, int leader, int partitions) {
            List<PartitionImage> list = IntStream.range(0, partitions)
                    .mapToObj(i -> new PartitionImage(i, List.of(1, 2), List.of(1, 2), List.of(), leader, 1, 1))
                    .toList();
            return new TopicImage(name, id, name.startsWith("__"), list, Map.of(), 0, 0);
        }

        @Override
        public Collection<TopicImage> topics() {
            TopicImage orders = topic("orders", ORDERS, 1, 12);
            return leader == NO_TOPIC
                    ? List.of(orders)
                    : List.of(topic(CoordinatorConfig.TOPIC, OFFSETS, leader, partitions), orders);
        }
    }
}
