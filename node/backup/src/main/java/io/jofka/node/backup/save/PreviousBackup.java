package io.jofka.node.backup.save;

import com.google.common.collect.Maps;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupHead;
import io.jofka.node.backup.proto.Pack;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The newest backup in a store, from which the next one takes chunks, and the state of whatever it cannot read. Immutable. */
final class PreviousBackup {
    static final PreviousBackup NONE = new PreviousBackup(
            0,
            new BackupStore.Stored(BackupHead.getDefaultInstance(), Backup.getDefaultInstance()),
            MetadataImage.empty());

    private static final String UNREADABLE = " cannot be read";

    private final long timeMs;
    private final BackupStore.Stored stored;
    private final MetadataImage image;
    private final Map<TopicPartition, SavedLog> logs = new HashMap<>();

    private PreviousBackup(long timeMs, BackupStore.Stored stored, MetadataImage image) {
        this.timeMs = timeMs;
        this.stored = stored;
        this.image = image;
        BackupContents.allLogs(stored.backup())
                .forEach(log -> logs.put(id(image, log.getTopic(), log.getPartition()), log));
    }

    /**
     * Lists the backups only if the expected one is unknown or unreadable. Blocks.
     *
     * @param expected the key of the manifest that the cluster has last begun to write
     */
    static PreviousBackup in(BackupStore store, Optional<String> expected) {
        return expected.flatMap(store::named)
                .flatMap(last -> read(store, last))
                .or(() -> store.list().stream()
                        .findFirst()
                        .map(last -> read(store, last)
                                .orElseGet(() -> new PreviousBackup(last.timeMs(), NONE.stored, NONE.image))))
                .orElse(NONE);
    }

    private static Optional<PreviousBackup> read(BackupStore store, BackupStore.Listed listed) {
        return store.readStored(listed)
                .map(found -> new PreviousBackup(
                        listed.timeMs(),
                        found,
                        SavedImages.unpack(found.backup().getMetadata().getRecords())));
    }

    private static TopicPartition id(ClusterImage image, String topic, int partition) {
        return new TopicPartition(image.topic(topic).orElseThrow().id(), partition);
    }

    long timeMs() {
        return timeMs;
    }

    BackupHead head() {
        return stored.head();
    }

    /** The next backup replaces the damaged objects, and the packs that it merges. */
    EarlierChunks chunks(Set<Long> damaged) {
        long number = stored.backup().getNumber() + 1;
        List<Pack> packs = stored.backup().getPacksList();
        Set<Long> replaced = new HashSet<>(damaged);
        packs.stream()
                .filter(pack -> BackupRules.isMerged(pack, number))
                .forEach(pack -> replaced.add(pack.getRandom()));
        return new EarlierChunks(number, Maps.uniqueIndex(packs, Pack::getRandom), replaced);
    }

    Optional<SavedLog> log(TopicPartition id) {
        return Optional.ofNullable(logs.get(id));
    }

    /** Whether it could not read something, for which the next backup then need not wait. */
    boolean hasOmissions() {
        return stored.backup().getHasOmissions();
    }

    /** Stands in for a partition that cannot be read. That is no damage if its topic is excluded. */
    SavedLog substitute(TopicImage topic, TopicPartition id, String why, boolean isExcluded) {
        Optional<SavedLog> last = log(id);
        SavedLog.Builder log = last.map(SavedLog::toBuilder)
                .orElseGet(() -> SavedLog.newBuilder().setTopic(topic.name()).setPartition(id.partition()));
        return log.setProblem(
                        isExcluded
                                ? ""
                                : "Partition " + topic.name() + "-" + id.partition() + UNREADABLE
                                        + ", so the backup has "
                                        + (log.getEndOffset() == 0
                                                ? "none of its records"
                                                : "its records only up to offset " + (log.getEndOffset() - 1))
                                        + ". " + why)
                .build();
    }

    /** Adds the progress of groups and queues: from the cut where that has it, and otherwise from this backup. */
    void addProgress(Backup.Builder backup, Cuts.Cut cut) {
        Omissions omitted = cut.omissions();
        Map<String, QueueRef> queues = Maps.uniqueIndex(QueueBackups.in(cut.image()), QueueRef::name);
        String groupProblem = omitted.shared.get(Omissions.Shared.GROUPS);
        backup.addAllGroups(merge(cut, cut.groups(), stored.backup().getGroupsList(), _ -> groupProblem != null));
        backup.addAllQueues(merge(
                cut,
                cut.queues(),
                stored.backup().getQueuesList().stream()
                        .filter(one -> queues.containsKey(one.getName())
                                && Objects.requireNonNull(queues.get(one.getName()))
                                                .definition()
                                                .getId()
                                        == one.getQueueId())
                        .toList(),
                one -> omitted.queues.containsKey(one.getName())));
        backup.setHasOmissions(!(omitted.partitions.isEmpty() && omitted.queues.isEmpty() && omitted.shared.isEmpty()));
        String earlier = UNREADABLE + ", so the backup has at most an earlier state. ";
        if (groupProblem != null) {
            backup.addDamage("The offsets of groups" + earlier + groupProblem);
        }
        omitted.queues.forEach((name, why) -> backup.addDamage("Queue " + name + earlier + why));
        Optional.ofNullable(omitted.shared.get(Omissions.Shared.TRANSACTIONS))
                .ifPresent(why -> backup.addDamage("The state of transactions" + UNREADABLE
                        + ", so the backup may have a part of one that was being committed. " + why));
    }

    private List<SavedProgress> merge(
            Cuts.Cut cut, List<SavedProgress> read, List<SavedProgress> last, Predicate<SavedProgress> isOmitted) {
        Predicate<SavedProgress> isStale = isOmitted.or(
                one -> cut.omissions().partitions.containsKey(id(cut.image(), one.getTopic(), one.getPartition())));
        Stream<SavedProgress> kept = last.stream()
                .filter(one -> cut.image()
                        .topic(id(image, one.getTopic(), 0).topicId())
                        .isPresent())
                .filter(isStale);
        return Stream.concat(read.stream().filter(isStale.negate()), kept).toList();
    }
}
