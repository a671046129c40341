package io.jofka.cli.backup;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Group;
import io.jofka.api.model.PartitionOffset;
import io.jofka.api.model.Topic;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.cli.backup.Manifest.SavedPartition;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.consume.FetchedPartition;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Saves all topics with their records and configurations, and the committed offsets of all groups. Use it once. */
public final class ClusterBackup {
    private final Admin admin;
    private final BatchClient batches;
    private final ProgressListener progress;
    private long records;

    /** @param timeout how long to wait for a partition that cannot be read now */
    public ClusterBackup(Admin admin, Nodes nodes, Duration timeout, ProgressListener progress) {
        this.admin = admin;
        this.batches = new BatchClient(nodes, timeout);
        this.progress = progress;
    }

    /** Writes the backup to a new or empty folder. */
    public Manifest write(Path folder) throws IOException, InterruptedException {
        BackupFolder files = BackupFolder.create(folder);
        // first, so that every record that a group has processed is in the backup
        List<SavedGroup> groups = groups();
        List<SavedTopic> topics = new ArrayList<>();
        for (Topic topic : admin.topics().list()) {
            if (!topic.internal()) {
                topics.add(topic(files, topic));
            }
        }
        Manifest manifest = new Manifest(
                BackupFolder.FORMAT,
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                topics,
                ofTopics(groups, topics.stream().map(SavedTopic::name).collect(Collectors.toSet())));
        files.finish(manifest);
        return manifest;
    }

    private List<SavedGroup> groups() {
        List<SavedGroup> groups = new ArrayList<>();
        for (Group group : admin.groups().list()) {
            try {
                groups.add(new SavedGroup(
                        group.name(),
                        admin.groups().offsets(group.name()).stream()
                                .map(one -> new FetchPosition(one.topic(), one.partition(), one.offset()))
                                .toList()));
            } catch (ProblemException e) {
                if (!e.is(Fault.GROUP_ID_NOT_FOUND)) {
                    throw e;
                }
                // deleted since it was listed
            }
        }
        return groups;
    }

    /** Without the offsets of other topics, and without groups that have no others. */
    private static List<SavedGroup> ofTopics(List<SavedGroup> groups, Set<String> topics) {
        return groups.stream()
                .map(group -> new SavedGroup(
                        group.name(),
                        group.offsets().stream()
                                .filter(offset -> topics.contains(offset.topic()))
                                .toList()))
                .filter(group -> !group.offsets().isEmpty())
                .toList();
    }

    private SavedTopic topic(BackupFolder files, Topic topic) throws IOException, InterruptedException {
        Map<Integer, Long> starts = offsets(topic.name(), "earliest");
        Map<Integer, Long> ends = offsets(topic.name(), "latest");
        List<SavedPartition> partitions = new ArrayList<>();
        for (int i = 0; i < topic.partitions(); i++) {
            long start = starts.getOrDefault(i, 0L);
            Copy copy = new Copy(topic.name(), i, start, Math.max(start, ends.getOrDefault(i, start)));
            if (copy.next < copy.end) {
                files.writeLog(topic.name(), i, copy);
            }
            partitions.add(new SavedPartition(copy.start, copy.next, copy.count));
        }
        return new SavedTopic(topic.name(), topic.replicationFactor(), topic.configs(), partitions);
    }

    private Map<Integer, Long> offsets(String topic, String at) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (PartitionOffset one : admin.topics().offsets(topic, at).offsets()) {
            Long offset = one.offset();
            if (offset == null) {
                throw one.problem() == null
                        ? new DataException("Partition " + topic + "-" + one.partition() + " has no offsets.", null)
                        : new ProblemException(one.problem());
            }
            offsets.put(one.partition(), offset);
        }
        return offsets;
    }

    /** Copies the batches of one partition up to the last stable offset that it had at the beginning. */
    private final class Copy implements BackupFolder.Content {
        private final String topic;
        private final int partition;
        private final long end;
        private long start;
        private long next;
        private long count;

        Copy(String topic, int partition, long start, long end) {
            this.topic = topic;
            this.partition = partition;
            this.start = start;
            this.next = start;
            this.end = end;
        }

        @Override
        public void write(OutputStream out) throws IOException, InterruptedException {
            while (next < end) {
                FetchedPartition part = read();
                if (part.nextOffset() <= next && next < end) {
                    throw new IOException("Partition " + topic + "-" + partition + " has no records at offset " + next
                            + ", although it ends at " + end + ".");
                }
                ByteBuffer bytes = part.bytes();
                for (BatchReader batch : BatchSequence.of(bytes, InflationLimits.defaults())) {
                    count += countOf(batch);
                }
                out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
                next = Math.max(next, part.nextOffset());
                progress.copied(topic, records + count);
            }
            records += count;
        }

        private FetchedPartition read() throws InterruptedException {
            FetchedPartition part = batches.read(topic, partition, next);
            boolean expired = part.problem()
                    .map(problem -> problem.code().equals(Fault.OFFSET_OUT_OF_RANGE.name()))
                    .orElse(false);
            if (expired && part.logStart() > next) {
                // retention has deleted the next records
                next = part.logStart();
                start = count == 0 ? next : start;
                part = batches.read(topic, partition, next);
            }
            BatchClient.check(part);
            return part;
        }

        /** The first batch may begin before the first offset. */
        private long countOf(BatchReader batch) {
            BatchHeader header = batch.header();
            if (header.isControl()) {
                return 0;
            }
            if (header.baseOffset() >= start) {
                return header.recordCount();
            }
            return batch.toList().stream()
                    .filter(record -> record.offset() >= start)
                    .count();
        }
    }
}
