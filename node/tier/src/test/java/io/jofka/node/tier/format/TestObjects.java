package io.jofka.node.tier.format;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.proto.Manifest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Builds the objects of one partition as uploads do, without a log or a store. */
public final class TestObjects {
    /** All data objects and manifests so far, by key. */
    public final NavigableMap<String, byte[]> objects = new TreeMap<>();

    public Manifest manifest =
            Manifest.newBuilder().setTopic("t").setMaxProducerId(-1).build();

    private final ProducerState producers = new ProducerState(1_000);
    private RemoteLog log;

    public TestObjects(String directory) {
        log = new RemoteLog(directory, 0, 0, RemoteLog.ManifestRef.NONE);
    }

    /** Adds a data object and a manifest, and returns the pointer. Each block holds whole batches. */
    public RemoteLog append(List<ByteBuffer> blocks, List<AbortedTransaction> aborted) {
        long version = log.manifest().version() + 1;
        ObjectKey key = new ObjectKey(log.directory(), version, 0, version, false);
        ObjectSummary summary = new ObjectSummary(key, log.remoteEnd(), producers, 0);
        ByteString batches = ByteString.EMPTY;
        for (ByteBuffer block : blocks) {
            summary.add(block);
            batches = batches.concat(ByteString.copyFrom(block.duplicate()));
        }
        ObjectSummary.Finished object = summary.finish(aborted);
        objects.put(key.toString(), batches.concat(object.tail()).toByteArray());
        manifest = Manifests.with(manifest, manifest.getObjectsCount(), log.directory(), object);
        String manifestKey = new ObjectKey(log.directory(), version, 0, version, true).toString();
        byte[] framed = Frame.MANIFEST.encode(manifest);
        objects.put(manifestKey, framed);
        log = Manifests.pointer(log.directory(), version, manifestKey, manifest, framed);
        return log;
    }
}
