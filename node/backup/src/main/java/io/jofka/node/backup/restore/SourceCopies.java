package io.jofka.node.backup.restore;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterators;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.backup.save.VerifiedObjects;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The cluster's store while restored partitions still have objects in the source of their restore: it reads them there, until
 * {@link #copyAll} has copied them.
 */
public final class SourceCopies extends ForwardingStore {
    private static final int REQUEST_BYTES = 4 << 20;
    private static final int THREADS = 2;

    private final ObjectStore store;
    private final BackupContext cluster;
    private final RestoreSources sources;

    public SourceCopies(ObjectStore store, BackupContext cluster, RestoreSources sources) {
        super(store);
        this.store = store;
        this.cluster = cluster;
        this.sources = sources;
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        int name = key.lastIndexOf('/') + 1;
        List<String> row =
                BackupContext.rowText(cluster.currentImage(), BackupContext.SOURCES, key.substring(0, name)).stream()
                        .flatMap(String::lines)
                        .toList();
        CompletableFuture<byte[]> read = store.get(key, from, length);
        for (String directory : row.stream().skip(1).toList()) {
            for (ObjectStore source : sources.candidates(row.getFirst())) {
                read = read.exceptionallyCompose(
                        failure -> Throwables.getRootCause(failure) instanceof NoSuchFileException
                                ? source.get(directory + key.substring(name), from, length)
                                : CompletableFuture.failedFuture(failure));
            }
        }
        return row.isEmpty()
                ? read
                : read.exceptionallyCompose(failure -> {
                    // a node that lacks the source must say so, instead of reporting a lost object
                    var _ = sources.at(row.getFirst());
                    return CompletableFuture.failedFuture(failure);
                });
    }

    /** Copies the objects of all such partitions. One that fails does not hold up the others. Blocks. */
    public void copyAll(Function<RemoteLog, CompletableFuture<Manifest>> manifests) {
        ClusterImage image = cluster.currentImage();
        Set<String> directories = image.table(BackupContext.SOURCES).rows().keySet();
        if (directories.isEmpty()) {
            return;
        }
        Map<String, RemoteLog> logs = new HashMap<>();
        image.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> TierTables.log(image, new TopicPartition(topic.id(), one.partition()))
                                .ifPresent(log -> logs.put(log.directory(), log))));
        List<String> damaged = new ArrayList<>();
        for (String directory : directories) {
            RemoteLog log = logs.get(directory);
            Manifest manifest = log == null
                    ? Manifest.getDefaultInstance()
                    : Manifests.startingAt(manifests.apply(log).join(), log.logStart());
            Map<String, Long> sizes = new VerifiedReads(store).sizes(directory);
            List<Boolean> copied = cluster.inParallel(THREADS, manifest.getObjectsList(), object -> {
                String key = ObjectKey.of(manifest, object);
                return sizes.getOrDefault(key, -1L) == VerifiedObjects.size(object) || copy(key, object);
            });
            if (copied.contains(false)) {
                damaged.add(
                        ObjectKey.of(manifest, manifest.getObjects(copied.indexOf(false)))
                                        .substring(directory.length()) + " of topic " + manifest.getTopic());
            } else {
                cluster.updateTable(BackupContext.SOURCES, _ -> Map.of(directory, Optional.empty()));
            }
        }
        if (!damaged.isEmpty()) {
            throw new UncheckedIOException(new IOException(
                    "The object " + damaged.getFirst() + " is missing or damaged in the source of the restore"));
        }
        cluster.updateTable(Backups.TABLE, _ -> Map.of(Backups.FINISHED, Optional.empty()));
    }

    /** Reads the object twice, since the store needs its checksum first. Returns false if it is missing or damaged. */
    private boolean copy(String key, DataObject object) {
        VerifiedReads reads = new VerifiedReads(this);
        MessageDigest md5 = Content.digest();
        Trailer trailer = VerifiedObjects.trailer(reads, key, object).orElse(null);
        if (trailer == null || !VerifiedObjects.readBlocks(reads, key, trailer, md5::update)) {
            return false;
        }
        md5.update(Frame.TRAILER.encode(trailer));
        md5.update(ByteBuffer.allocate(Integer.BYTES)
                .putInt(object.getTrailerBytes())
                .array());
        long size = VerifiedObjects.size(object);
        ObjectStore.Source parts = () -> new SequenceInputStream(Iterators.asEnumeration(
                LongStream.iterate(0, from -> from < size, from -> from + REQUEST_BYTES)
                        .mapToObj(from -> new ByteArrayInputStream(
                                get(key, from, REQUEST_BYTES).join()))
                        .iterator()));
        store.put(key, new Content(size, Base64.getEncoder().encodeToString(md5.digest()), parts))
                .join();
        return true;
    }
}
