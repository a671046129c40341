package io.jofka.node.backup.restore;

import com.google.common.collect.Maps;
import io.jofka.api.model.BackupGroup;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The offsets and settings that a restore gives to a group.
 *
 * @param changed those of the positions that are committed
 * @param restarted partitions in which it has an offset now, but had none at the backup
 * @param configs the settings that it lacks
 */
record GroupPlan(
        String name,
        List<Position> positions,
        List<Position> changed,
        List<TopicPartition> restarted,
        Map<String, String> configs) {
    /** Changes nothing. Blocks, and throws a problem for whatever would stop the restore. */
    static List<GroupPlan> of(
            RestoreInput input, List<TopicPlan> topics, List<GroupResponse.Listed> ownGroups, List<Finding> notes) {
        RestoreRequest request = input.request();
        Stream<SavedProgress> selected = input.backup().getGroupsList().stream()
                .filter(one -> request.kind() == RestoreRequest.Kind.GROUP
                        ? request.matches(one.getName())
                        : request.restoresTopics() && request.hasGroups());
        Map<String, GroupResponse.Listed> own = Maps.uniqueIndex(ownGroups, GroupResponse.Listed::group);
        Set<String> queues =
                QueueBackups.in(input.ownImage()).stream().map(QueueRef::name).collect(Collectors.toSet());
        List<GroupPlan> groups = new ArrayList<>();
        Position.byName(selected, topics).forEach((savedName, positions) -> {
            String name = request.prefix() + savedName;
            CallerAccess caller = CallerAccess.current();
            caller.require(AclOperation.READ, ResourceType.GROUP, name);
            if (queues.contains(name)) {
                throw BackupContext.rejection(
                        "Group " + name + " has the name of a queue. Delete that, or leave out the groups.",
                        "withoutGroups");
            }
            OffsetPlan plan = compare(input, name, positions, own.get(name));
            if (plan.has("group-has-members")) {
                throw hasMembers(request, name);
            }
            var written = plan.commits().stream().map(NewOffset::partition).collect(Collectors.toSet());
            List<Position> changed = positions.stream()
                    .filter(one -> written.contains(one.partition()))
                    .toList();
            changed.forEach(one -> caller.require(
                    AclOperation.READ, ResourceType.TOPIC, one.topic().name()));
            RestoreChecks.requireMetadataFits(
                    changed.stream().map(Position::saved).toList(),
                    input.configs().startNumber(StartKeys.OFFSET_METADATA));
            List<TopicPartition> restarted = own.containsKey(name) && !request.restoresTopics()
                    ? restarted(input, name, positions, plan.obsolete(), notes)
                    : List.of();
            Map<String, String> configs = request.isCluster() ? Map.of() : configs(input, savedName, name, notes);
            groups.add(new GroupPlan(name, positions, changed, restarted, configs));
        });
        return List.copyOf(groups);
    }

    static List<GroupResponse.Listed> ownGroups(RestoreInput input) {
        return input.cluster()
                .withRetries(
                        BackupContext.TIMEOUT_MS,
                        () -> new GroupCalls(input.cluster().groups())
                                .list(new GroupRequest.ListGroups(Set.of(), Set.of())));
    }

    /** Throws a problem if one of the groups that get offsets has members. */
    static void requireNoMembers(RestoreInput input, List<GroupPlan> groups) {
        Set<String> names = groups.stream()
                .filter(group -> !group.changed().isEmpty())
                .map(GroupPlan::name)
                .collect(Collectors.toSet());
        for (GroupResponse.Listed own : names.isEmpty() ? List.<GroupResponse.Listed>of() : ownGroups(input)) {
            if (names.contains(own.group()) && own.state() != GroupState.EMPTY) {
                throw hasMembers(input.request(), own.group());
            }
        }
    }

    private static ProblemException hasMembers(RestoreRequest request, String group) {
        String stop = "Group " + group + " has members, so its offsets cannot be set. Stop them";
        return request.restoresTopics()
                ? BackupContext.rejection(stop + ", or leave out the groups.", "withoutGroups")
                : BackupContext.rejection(stop + ", and repeat the restore.");
    }

    /** A consumer that came too early to a restored topic may have skipped records, so only its offsets in other topics are its own. */
    private static OffsetPlan compare(
            RestoreInput input, String group, List<Position> saved, GroupResponse.@Nullable Listed listed) {
        var fetch = new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty());
        GroupCalls calls = new GroupCalls(input.cluster().groups());
        List<GroupResponse.CommittedOffset> committed =
                listed == null ? List.of() : calls.ask(fetch).positions();
        var offsets = Maps.uniqueIndex(committed, one -> one.offset().partition());
        Set<TopicPartition> own = new HashSet<>(input.request().restoresTopics() ? offsets.keySet() : Set.of());
        saved.stream().filter(one -> one.topic().isWritten()).forEach(one -> own.remove(one.partition()));
        // the offsets to commit are known only when the topics have their records
        var wanted = saved.stream()
                .map(one -> new OffsetPlan.Wanted(
                        at(one.partition(), -1, ""), 0, true, one.topic().name()));
        var local = new OffsetPlan.Local(group, offsets, own, listed != null && listed.state() != GroupState.EMPTY);
        return OffsetPlan.of(OffsetPlan.Policy.REPLACE, wanted.toList(), local, 0);
    }

    private static NewOffset at(TopicPartition partition, long offset, String metadata) {
        return new NewOffset(partition, offset, OptionalInt.empty(), metadata);
    }

    /** A consumer commits only where it has read, so its later offsets in other partitions would skip what it is meant to repeat. */
    private static List<TopicPartition> restarted(
            RestoreInput input, String group, List<Position> saved, List<TopicPartition> later, List<Finding> notes) {
        for (Position one : saved) {
            long start = new ExistingLog(input.cluster(), one.partition()).start();
            if (OffsetGaps.used(input.ownImage(), one.partition(), one.offset(), start) > 0) {
                notes.add(Finding.note(
                        "group-records-deleted",
                        group,
                        "Group " + group + " continues at offset " + start + " of "
                                + one.topic().name() + "-" + one.partition().partition()
                                + ", because the earlier records have been deleted."));
            }
        }
        List<TopicPartition> restarted = new ArrayList<>();
        later.forEach(partition -> input.ownImage().topic(partition.topicId()).ifPresent(topic -> {
            CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic.name());
            restarted.add(partition);
            notes.add(Finding.note(
                    "group-restarted",
                    group,
                    "Group " + group + " had no offset in " + topic.name() + "-" + partition.partition()
                            + " at the backup, so it starts at the first record there."));
        }));
        return restarted;
    }

    private static Map<String, String> configs(RestoreInput input, String savedName, String name, List<Finding> notes) {
        Map<String, String> own = input.ownImage().nodeConfigs(NamedConfigs.GROUP.key(name));
        Map<String, String> missing = Map.copyOf(Maps.filterKeys(
                input.savedImage().nodeConfigs(NamedConfigs.GROUP.key(savedName)),
                key -> isGroupSetting(key) && !own.containsKey(key)));
        try {
            if (!missing.isEmpty()) {
                CallerAccess.current().require(AclOperation.ALTER_CONFIGS, ResourceType.GROUP, name);
                input.configure(TopicAdmin.Resource.GROUP, name, missing, true);
            }
            return missing;
        } catch (ProblemException e) {
            notes.add(RestoreRun.omission(
                    "group-settings-not-restored", name, "The settings of group " + name + " are not restored", e));
            return Map.of();
        }
    }

    /** Excludes queue settings, which need further permissions and are restored with their queue. */
    private static boolean isGroupSetting(String key) {
        return key.startsWith("consumer.") || key.startsWith("streams.");
    }

    BackupGroup content() {
        return new BackupGroup(name, positions.stream().map(Position::address).toList(), configs);
    }

    /** Call it when the topics have their records. */
    void apply(RestoreInput input) {
        var moved = changed.stream()
                .map(one -> at(one.partition(), offset(input, one), one.saved().getMetadata()));
        input.cluster().commit(name, moved.toList());
        var starts = restarted.stream().map(one -> at(one, new ExistingLog(input.cluster(), one).start(), ""));
        input.cluster().commit(name, starts.toList());
        input.configure(TopicAdmin.Resource.GROUP, name, configs, false);
    }

    /** A group that had read everything continues behind the gap, since Kafka's tools would count that as lag. */
    private static long offset(RestoreInput input, Position position) {
        long offset = position.offset();
        SavedLog saved = position.log();
        TopicPartition partition = position.partition();
        if (input.request().isCluster() && !position.saved().getHadMembers()) {
            // a program that only stores its offsets here may compare them with its own, as a drill does
            return offset;
        } else if (position.topic().isWritten()) {
            // markers and aborted records may follow it; tiered objects are not fetched to find that out
            boolean mayBeAtEnd = input.source().pieces(saved).stream()
                    .allMatch(piece -> (piece.object() == null ? piece.baseOffset() : piece.endOffset()) <= offset);
            boolean isAtEnd =
                    mayBeAtEnd && !new ExistingLog(input.cluster(), partition).hasRecords(offset, saved.getEndOffset());
            return isAtEnd ? position.topic().nextOffset(saved) : offset;
        }
        ExistingLog log = new ExistingLog(input.cluster(), partition);
        return Math.clamp(OffsetGaps.shift(input.ownImage(), partition, offset, 1) - 1, log.start(), log.end());
    }
}
