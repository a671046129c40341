package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.CopiedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the offsets of groups equal those of the source. Rounds and all kinds of promotion use it. It leaves {@link MovedGroups} alone, and
 * any offset that a client has committed here since its topic became a copy. The link marks its commits to tell them from these.
 *
 * @param selection of the groups
 */
record GroupSync(
        LinkContext context,
        LinkRow link,
        Predicate<String> selection,
        List<TopicCopy> copies,
        Map<SourcePartition, PartitionOffsets> local) {
    /** Unchanged offsets are committed again, so that they do not expire. */
    private static final long RENEWAL_MS = TimeUnit.DAYS.toMillis(1);

    private static final int OFFSETS_PER_COMMIT = 1_000;

    enum Mode {
        /** The copies lack results of these offsets, so groups without an offset only get the start of the log. */
        START,
        FOLLOW,
        /** Also for groups that have moved before, and in promoted topics. */
        MOVE
    }

    /**
     * @param errors one for each group that cannot get its offsets
     * @param kept the groups that keep offsets of their own
     */
    record Result(List<String> errors, SortedSet<String> kept) {}

    /** For the groups that the link selects. */
    GroupSync(LinkContext context, LinkRow link, List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local) {
        this(context, link, selection(link), copies, local);
    }

    static Predicate<String> selection(LinkRow link) {
        return group -> Wildcards.matches(link.getGroupsList(), group);
    }

    Result run(Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource, Mode mode, boolean dryRun) {
        Result result = new Result(new ArrayList<>(), new TreeSet<>());
        Map<String, TopicCopy> byName = Maps.uniqueIndex(copies, TopicCopy::name);
        Set<String> active = atSource.isEmpty() ? Set.of() : activeGroups();
        atSource.forEach((group, offsets) -> {
            Map<SourcePartition, SourceAdmin.CommittedOffset> copied =
                    Maps.filterKeys(offsets, one -> byName.containsKey(one.topic()));
            if (copied.isEmpty() || (mode != Mode.MOVE && hasMoved(group, copied, result))) {
                return;
            }
            try {
                List<NewOffset> changed =
                        changes(group, Maps.filterKeys(copied, local::containsKey), byName, mode, result);
                if (!changed.isEmpty() && active.contains(group)) {
                    result.errors().add(hasMembers(group));
                } else if (!dryRun) {
                    commit(group, changed, mode);
                }
            } catch (ProblemException e) {
                result.errors().add("The offsets of group " + group + " cannot be copied: " + e.getMessage());
            }
        });
        return result;
    }

    private MovedGroups moved() {
        return new MovedGroups(context, link.getName());
    }

    private boolean hasMoved(String group, Map<SourcePartition, SourceAdmin.CommittedOffset> atSource, Result result) {
        if (!moved().contains(group)) {
            return false;
        }
        result.kept().add(group);
        List<String> changed = moved().changedTopics(group, atSource);
        if (!changed.isEmpty()) {
            result.errors()
                    .add("Group " + group + " was promoted, and has committed at the source since, in "
                            + Sentences.list(changed) + ". Promote it again, or delete it at the source.");
        }
        return true;
    }

    private List<NewOffset> changes(
            String group,
            Map<SourcePartition, SourceAdmin.CommittedOffset> atSource,
            Map<String, TopicCopy> byName,
            Mode mode,
            Result result) {
        Map<TopicPartition, CommittedOffset> committed = committed(group);
        List<NewOffset> changed = new ArrayList<>();
        List<SourcePartition> conflicts = new ArrayList<>();
        atSource.forEach((partition, offset) -> {
            TopicCopy copy = Objects.requireNonNull(byName.get(partition.topic()));
            PartitionOffsets log = Objects.requireNonNull(local.get(partition));
            NewOffset wanted = new NewOffset(
                    new TopicPartition(copy.topic().id(), partition.number()),
                    CopiedOffsets.limit(
                            mode == Mode.START ? 0 : offset.offset(), log.logStartOffset(), log.highWatermark()),
                    NewOffset.COPIED,
                    mode == Mode.START ? "" : offset.metadata());
            CommittedOffset here = committed.get(wanted.partition());
            if (here != null && isOwn(here, copy)) {
                result.kept().add(group);
                if (offset.offset() > here.offset().offset()) {
                    conflicts.add(partition);
                }
            } else if (here == null || (mode != Mode.START && isDue(wanted, here))) {
                changed.add(wanted);
            }
        });
        if (!conflicts.isEmpty()) {
            result.errors()
                    .add("Group " + group + " has committed offsets here, and later ones at the source, in "
                            + Sentences.list(conflicts) + ". To take those of the source, delete its offsets here."
                            + " To keep them, delete the group at the source.");
        }
        return changed;
    }

    /** Offsets from before an adopted topic became a copy are outdated. */
    private static boolean isOwn(CommittedOffset here, TopicCopy copy) {
        return !here.offset().isCopied() && here.committedAtMs() >= copy.row().getSinceMs();
    }

    private boolean isDue(NewOffset wanted, CommittedOffset here) {
        return !wanted.equals(here.offset()) || context.wallMs() - here.committedAtMs() > RENEWAL_MS;
    }

    /**
     * Deletes the offsets in following copies that the source no longer has, and returns errors. A group is also missing from a list
     * if it is hidden or has no coordinator, so the source must confirm it, and must still have the same topic afterwards.
     */
    List<String> deleteObsolete(
            SourceAdmin source, Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> listed, Mode mode) {
        Map<UUID, TopicCopy> following = copies.stream()
                .filter(TopicCopy::isFollowing)
                .collect(Collectors.toMap(copy -> copy.topic().id(), copy -> copy));
        Map<String, Map<SourcePartition, TopicCopy>> obsolete = new TreeMap<>();
        localGroups()
                .map(GroupResponse.Listed::group)
                .filter(selection.and(group -> mode == Mode.MOVE || !moved().contains(group)))
                .forEach(group -> committed(group).forEach((id, here) -> {
                    TopicCopy copy = following.get(id.topicId());
                    if (copy != null && !isOwn(here, copy)) {
                        SourcePartition partition = new SourcePartition(copy.name(), id.partition());
                        if (!listed.getOrDefault(group, Map.of()).containsKey(partition)) {
                            obsolete.computeIfAbsent(group, _ -> new HashMap<>())
                                    .put(partition, copy);
                        }
                    }
                }));
        if (obsolete.isEmpty()) {
            return List.of();
        }
        Set<String> active = activeGroups();
        List<String> errors = new ArrayList<>();
        Map<String, Set<SourcePartition>> confirmed = source.committedPartitions(obsolete.keySet());
        Map<String, SourceTopic> topics =
                source.topics(copies.stream().map(TopicCopy::name).collect(Collectors.toSet())::contains);
        confirmed.forEach((group, present) -> {
            List<TopicPartition> gone = Objects.requireNonNull(obsolete.get(group)).entrySet().stream()
                    .filter(one -> !present.contains(one.getKey()) && isSameTopic(topics, one.getValue()))
                    .map(one -> new TopicPartition(
                            one.getValue().topic().id(), one.getKey().number()))
                    .filter(this::isInCopy)
                    .toList();
            if (!gone.isEmpty() && active.contains(group)) {
                errors.add(hasMembers(group));
            } else if (!gone.isEmpty()) {
                requireNoFault(context.groups()
                        .ask(new GroupRequest.DeleteOffsets(group, gone))
                        .results());
            }
        });
        return errors;
    }

    private Set<String> activeGroups() {
        return localGroups()
                .filter(one -> one.state() != GroupState.EMPTY)
                .map(GroupResponse.Listed::group)
                .collect(Collectors.toSet());
    }

    private static String hasMembers(String group) {
        return "The offsets of group " + group + " cannot be copied while it has members here.";
    }

    private static boolean isSameTopic(Map<String, SourceTopic> topics, TopicCopy copy) {
        SourceTopic topic = topics.get(copy.name());
        return topic != null && topic.hasId(copy.row().getSourceTopicId());
    }

    /** The groups with offsets in the copies that the link would not bring back. Other commits in a diverged copy refer to lost records. */
    List<String> withOwnOffsets() {
        Map<UUID, TopicCopy> byId =
                Maps.uniqueIndex(copies, copy -> copy.topic().id());
        return localGroups()
                .map(GroupResponse.Listed::group)
                .filter(group -> committed(group).values().stream().anyMatch(here -> {
                    TopicCopy copy = byId.get(here.offset().partition().topicId());
                    return copy != null
                            && (moved().contains(group)
                                    || (isOwn(here, copy) && copy.row().getState() != LinkedTopicRow.State.DIVERGED));
                }))
                .sorted()
                .toList();
    }

    private Stream<GroupResponse.Listed> localGroups() {
        return context.groups().list(new GroupRequest.ListGroups(Set.of(), Set.of())).stream();
    }

    private Map<TopicPartition, CommittedOffset> committed(String group) {
        return Maps.uniqueIndex(
                context.groups()
                        .ask(new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty()))
                        .offsets(),
                one -> one.offset().partition());
    }

    private boolean isInCopy(TopicPartition partition) {
        return context.image()
                .topic(partition.topicId())
                .filter(CopyEpochs::isCopy)
                .isPresent();
    }

    private void commit(String group, List<NewOffset> offsets, Mode mode) {
        List<NewOffset> allowed = offsets.stream()
                .filter(offset -> mode == Mode.MOVE || isInCopy(offset.partition()))
                .toList();
        for (List<NewOffset> some : Lists.partition(allowed, OFFSETS_PER_COMMIT)) {
            requireNoFault(context.groups()
                    .ask(new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, false))
                    .results());
        }
    }

    private static void requireNoFault(List<Optional<Fault>> results) {
        Optional<Fault> fault = results.stream().flatMap(Optional::stream).findFirst();
        if (fault.isPresent()) {
            throw new ProblemException(fault.get(), fault.get().title() + ".");
        }
    }
}
