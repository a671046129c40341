package io.jofka.node.tier.machine;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.CommitRemote;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Decides the changes of {@link TierTables}. Pure. */
final class TierDecisions {
    private TierDecisions() {}

    static Decision<List<Outcome<Long>>> commit(MetadataImage image, CommitRemote command) {
        Map<TopicPartition, RemoteLog> changed = new HashMap<>();
        List<Outcome<Long>> verdicts = new ArrayList<>();
        for (RemoteCommit commit : command.commits()) {
            verdicts.add(commit(image, commit, changed));
        }
        Map<String, Optional<ByteString>> rows = new HashMap<>();
        changed.forEach(
                (partition, log) -> rows.put(TierTables.pointerKey(image, partition), Optional.of(log.encode())));
        return new Decision<>(rows.isEmpty() ? List.of() : List.of(change(image, TierTables.POINTERS, rows)), verdicts);
    }

    private static Outcome<Long> commit(
            MetadataImage image, RemoteCommit commit, Map<TopicPartition, RemoteLog> changed) {
        RemoteLog proposed = commit.log();
        Optional<PartitionImage> partition = image.partition(commit.partition());
        Optional<RemoteLog> stored = TierTables.log(image, commit.partition())
                .filter(log -> log.directory().equals(proposed.directory()));
        if (partition.isEmpty() || stored.isEmpty()) {
            return Outcome.rejected(Fault.PRECONDITION_FAILED, "The topic was deleted, or its tiering was turned off");
        }
        if (partition.get().leaderEpoch() != commit.leaderEpoch()) {
            return Outcome.rejected(Fault.NOT_LEADER, "Leader epoch " + commit.leaderEpoch() + " has ended");
        }
        RemoteLog before = changed.getOrDefault(commit.partition(), stored.get());
        RemoteLog after = before.startingAt(proposed.logStart());
        if (proposed.manifest().version() > 0 && !proposed.manifest().equals(before.manifest())) {
            after = proposed.startingAt(after.logStart());
            if (after.manifest().version() != before.manifest().version() + 1
                    || after.remoteEnd() < before.remoteEnd()) {
                return Outcome.rejected(Fault.PRECONDITION_FAILED, "The manifest does not follow the committed one");
            }
        }
        if (!after.equals(before)) {
            changed.put(commit.partition(), after);
        }
        return new Outcome.Ok<>(after.logStart());
    }

    /** Appends the record that enables tiering for a topic. Its position gives the unique activation number. */
    static void activate(MetadataImage image, UUID topic, List<MetadataRecord> records) {
        ByteString activation = ByteString.copyFromUtf8(Long.toString(image.index() + 1 + records.size()));
        records.add(change(image, TierTables.STATE, Map.of(TierTables.TOPIC + topic, Optional.of(activation))));
    }

    /** If the topic is tiered, adds the records that remove its pointers and mark its folder for deletion. */
    static void retire(MetadataImage image, TopicImage topic, List<MetadataRecord> records) {
        TierTables.directory(image, topic.id()).ifPresent(directory -> {
            Map<String, Optional<ByteString>> pointers = new HashMap<>();
            for (PartitionImage partition : topic.partitions()) {
                pointers.put(
                        TierTables.pointerKey(image, new TopicPartition(topic.id(), partition.partition())),
                        Optional.empty());
            }
            records.add(change(
                    image,
                    TierTables.STATE,
                    Map.of(
                            TierTables.TOPIC + topic.id(),
                            Optional.empty(),
                            TierTables.RETIRED + directory,
                            Optional.of(ByteString.EMPTY))));
            records.add(change(image, TierTables.POINTERS, pointers));
        });
    }

    private static MetadataRecord change(MetadataImage image, String table, Map<String, Optional<ByteString>> rows) {
        return new MetadataRecord.TableChange(table, image.table(table).revision() + 1, Map.copyOf(rows));
    }
}
