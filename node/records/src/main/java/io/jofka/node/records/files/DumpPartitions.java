package io.jofka.node.records.files;

import io.jofka.api.batch.Partitioner;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.records.read.RecordWriter;

/**
 * Chooses the partitions of records that come from a dump. They keep their numbers, unless their topic had another number of
 * partitions: then keys have to be where producers will put them.
 */
record DumpPartitions(ClusterImage image, TopicTarget target, boolean repartitions, Notes notes) {
    /** Returns -1 if the key chooses. */
    int of(FileRecord record) {
        int partition = record.partition();
        int count = target.partitions();
        String source = record.sourceTopic();
        byte[] key = record.key().bytes();
        if (partition < 0) {
            return partition;
        } else if (repartitions || (source != null && hasOtherCount(source))) {
            return key == null ? partition % count : -1;
        } else if (partition >= count) {
            throw new InvalidFile(
                    target.topic().name() + " has no partition " + partition
                            + ". The keys can choose the partitions instead.",
                    "repartition=true");
        } else if (source != null
                && key != null
                && record.key().kind() == FileRecord.Kind.STORED
                && Partitioner.forKey(key, count) != partition) {
            notes.add(
                    "Records keep their partitions, but producers would put some keys into others. The keys can choose instead.",
                    "repartition=true");
        }
        return partition;
    }

    private boolean hasOtherCount(String source) {
        return image.topic(source)
                        .filter(topic -> topic.partitions().size() != target.partitions())
                        .isPresent()
                && RecordWriter.mayDescribe().test(source);
    }
}
