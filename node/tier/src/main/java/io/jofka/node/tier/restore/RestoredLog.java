package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.ObjectSummary;
import io.jofka.node.tier.proto.Manifest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A remote log in the folder of the new cluster: a manifest that names the old objects and, if transactions are open at
 * their end, an object with the markers. So no leader ever sees a transaction whose coordinator is gone. Pure.
 *
 * @param objects to be stored, in this order
 * @param cutTransactions committed ones that may have had more records
 */
record RestoredLog(RemoteLog log, Map<String, byte[]> objects, int cutTransactions) {
    /** @param key of the new manifest; its epoch is above those of the old cluster and below those of the new one */
    static RestoredLog of(ManifestChoice.Choice choice, ObjectKey key, long nowMs) {
        RemoteLog old = choice.log();
        if (!old.hasRecords()) {
            return new RestoredLog(
                    new RemoteLog(key.folder(), old.logStart(), old.logStart(), RemoteLog.ManifestRef.NONE),
                    Map.of(),
                    0);
        }
        Manifest manifest = choice.manifest();
        Map<String, byte[]> objects = new LinkedHashMap<>();
        ProducerState producers = ProducerSnapshot.decode(
                        choice.trailer().getProducers().toByteArray(), old.remoteEnd(), Integer.MAX_VALUE)
                .orElseThrow(() -> OwnCluster.refusal("The producer state in " + old.folder() + " is unreadable."));
        List<ProducerEntry> open = producers.entries().stream()
                .filter(one -> one.openTransactionStart() >= 0)
                .toList();
        List<AbortedTransaction> aborted = new ArrayList<>();
        ByteString markers = ByteString.EMPTY;
        long offset = old.remoteEnd();
        for (ProducerEntry producer : open) {
            // only decided transactions are uploaded, and the trailer has those that are aborted later
            boolean aborts = choice.trailer().getAbortedList().stream()
                    .anyMatch(range -> range.getProducerId() == producer.producerId()
                            && range.getFirstOffset() < old.remoteEnd()
                            && range.getLastOffset() >= old.remoteEnd());
            if (aborts) {
                aborted.add(new AbortedTransaction(
                        producer.producerId(),
                        producer.openTransactionStart(),
                        offset,
                        producers.firstOpenTransaction()));
            }
            ControlRecord marker = new ControlRecord(
                    aborts ? ControlRecord.Outcome.ABORT : ControlRecord.Outcome.COMMIT,
                    Math.max(0, producer.coordinatorEpoch()));
            markers = markers.concat(ByteString.copyFrom(
                    marker.toBatch(offset++, key.leaderEpoch(), producer.producerId(), producer.epoch(), nowMs)));
        }
        if (!open.isEmpty()) {
            ObjectKey dataKey = new ObjectKey(key.folder(), key.version(), key.leaderEpoch(), key.random(), false);
            ObjectSummary summary = new ObjectSummary(dataKey, old.remoteEnd(), producers, nowMs);
            summary.add(ByteBuffer.wrap(markers.toByteArray()));
            ObjectSummary.Finished object = summary.finish(aborted);
            objects.put(dataKey.toString(), markers.concat(object.tail()).toByteArray());
            manifest = Manifests.with(manifest, manifest.getObjectsCount(), key.folder(), object);
        }
        byte[] framed = Frame.MANIFEST.encode(manifest);
        objects.put(key.toString(), framed);
        return new RestoredLog(
                Manifests.pointer(key.folder(), key.version(), key.toString(), manifest, framed),
                objects,
                open.size() - aborted.size());
    }
}
