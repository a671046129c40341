package io.jofka.node.records.files;

import io.jofka.api.batch.Partitioner;
import io.jofka.node.records.produce.TopicTarget;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions of saved records. They keep their numbers if their topic is known to have had as many partitions as this
 * one. Otherwise keys have to be where producers will put them.
 *
 * @param repartitions null unless the request decides
 */
record DumpPartitions(TopicTarget target, @Nullable Boolean repartitions, Notes notes) {
    /** Returns -1 if the key chooses. */
    int of(FileRecord record) {
        int partition = record.partition();
        int count = target.partitions();
        byte[] key = record.key().bytes();
        boolean keepsNumber = repartitions == null
                ? record.partitionCount() == count || record.partitionCount() == FileRecord.NOT_SAVED
                : !repartitions;
        if (partition < 0) {
            return partition;
        } else if (keepsNumber && partition >= count) {
            throw new InvalidFile(
                    target.topic().name() + " has no partition " + partition
                            + ". The keys can choose the partitions instead.",
                    "repartition=true");
        } else if (keepsNumber) {
            return partition;
        } else if (key == null) {
            return partition % count;
        } else if (repartitions == null
                && record.partitionCount() == FileRecord.UNKNOWN_COUNT
                && Partitioner.forKey(key, count) != partition) {
            notes.add(
                    "The keys choose the partitions, as they do for producers. The records can keep their numbers instead.",
                    "repartition=false");
        }
        return -1;
    }
}
