package io.jofka.node.backup.sim;

import io.jofka.node.backup.save.RetainingStore;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.TestObjects;
import io.jofka.node.tier.store.ObjectStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Uploads the tiered topic, applies its retention, and deletes the objects that its pointer does not lead to. */
final class ModelTiering {
    private final BackupWorld world;
    private final BackupSite site;
    private final TopicPartition id;
    private final TestObjects built;
    private final ObjectStore store;

    ModelTiering(BackupWorld world, BackupSite site) {
        this.world = world;
        this.site = site;
        this.id = site.id(BackupWorkload.TIERED);
        this.built = new TestObjects(pointer().directory());
        this.store = world.bug == BackupBug.TIERING_IGNORES_BACKUPS
                ? site.store
                : new RetainingStore(site.store, site.cluster, Runnable::run);
    }

    private RemoteLog pointer() {
        return TierTables.log(site.current(), id).orElseThrow();
    }

    void step() {
        ModelLog log = site.log(BackupWorkload.TIERED);
        RemoteLog before = pointer();
        if (world.oneIn(5) && log.stable() > before.remoteEnd()) {
            long end = 1 + world.random.nextLong(before.remoteEnd(), log.stable());
            RemoteLog after =
                    built.append(List.of(log.bytes(before.remoteEnd(), end)), log.abortedIn(before.remoteEnd(), end));
            world.store.objects().putAll(built.objects);
            built.objects.clear();
            commit(after.startingAt(log.start));
        } else if (world.oneIn(8)) {
            log.start = world.random.nextLong(log.start, before.remoteEnd() + 1);
            commit(before.startingAt(log.start));
        } else if (world.oneIn(3)) {
            cleanup(store).run();
        }
    }

    private void commit(RemoteLog pointer) {
        site.setRow(TierTables.POINTERS, TierTables.pointerKey(site.current(), id), pointer.encode());
    }

    /** Deletes what the pointer of this moment does not lead to. A clone keeps that pointer. */
    Runnable cleanup(ObjectStore through) {
        RemoteLog pointer = pointer();
        Set<String> needed = new HashSet<>(Set.of(pointer.manifest().key()));
        Manifests.startingAt(built.manifest, pointer.logStart())
                .getObjectsList()
                .forEach(object -> needed.add(ObjectKey.of(built.manifest, object)));
        return () -> {
            for (String key : List.copyOf(world.store
                    .objects()
                    .subMap(pointer.directory(), pointer.directory() + Character.MAX_VALUE)
                    .keySet())) {
                if (!needed.contains(key)) {
                    var _ = through.delete(key);
                }
            }
        };
    }
}
