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
import io.jofka.node.links.machine.CopiedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives groups the offsets that they have at the source. An offset in a copy is the link's, and follows the source in both directions,
 * unless a client has committed it here since the topic became a copy. The link marks its commits to tell them apart.
 */
record GroupSync(LinkContext context, List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local) {
    /** Unchanged offsets are committed again, so that they do not expire. */
    private static final long RENEWAL_MS = TimeUnit.DAYS.toMillis(1);

    private static final int OFFSETS_PER_COMMIT = 1_000;

    enum Mode {
        /** The copies lack results of these offsets, so groups without an offset only get the start of the log. */
        START,
        FOLLOW,
        /** The offsets become the groups' own, so the link never changes them again. */
        HAND_OVER
    }

    /**
     * @param errors one for each group that cannot get its offsets
     * @param moved the groups that keep offsets of their own
     */
    record Result(List<String> errors, SortedSet<String> moved) {}

    static Predicate<String> selection(LinkRow link) {
        return group -> Wildcards.matches(link.getGroupsList(), group);
    }

    Result run(Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource, Mode mode) {
        Result result = new Result(new ArrayList<>(), new TreeSet<>());
        Map<String, TopicCopy> byName = Maps.uniqueIndex(copies, TopicCopy::name);
        Set<String> active = atSource.isEmpty()
                ? Set.of()
                : localGroups()
                        .filter(one -> one.state() != GroupState.EMPTY)
                        .map(GroupResponse.Listed::group)
                        .collect(Collectors.toSet());
        atSource.forEach((group, offsets) -> {
            Map<SourcePartition, SourceAdmin.CommittedOffset> copied =
                    Maps.filterKeys(offsets, one -> byName.containsKey(one.topic()) && local.containsKey(one));
            try {
                List<NewOffset> changed = copied.isEmpty() ? List.of() : changes(group, copied, byName, mode, result);
                if (!changed.isEmpty() && active.contains(group)) {
                    result.errors()
                            .add("The offsets of group " + group + " cannot be copied while it has members here.");
                } else {
                    commit(group, changed);
                }
            } catch (ProblemException e) {
                result.errors().add("The offsets of group " + group + " cannot be copied: " + e.getMessage());
            }
        });
        return result;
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
                    mode == Mode.HAND_OVER ? OptionalInt.empty() : NewOffset.COPIED,
                    mode == Mode.START ? "" : offset.metadata());
            CommittedOffset here = committed.get(wanted.partition());
            if (here != null && isOwn(here, copy)) {
                result.moved().add(group);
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

    /** Deletes the copied offsets that the source no longer has. Returns the groups that had some. */
    List<String> deleteObsolete(
            Predicate<String> selection, Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource) {
        Map<UUID, String> names =
                copies.stream().collect(Collectors.toMap(copy -> copy.topic().id(), TopicCopy::name));
        List<String> changed = new ArrayList<>();
        for (String group : localGroups()
                .filter(one -> one.state() == GroupState.EMPTY)
                .map(GroupResponse.Listed::group)
                .filter(selection)
                .toList()) {
            List<TopicPartition> obsolete = committed(group).values().stream()
                    .map(CommittedOffset::offset)
                    .filter(NewOffset::isCopied)
                    .map(NewOffset::partition)
                    .filter(id -> Optional.ofNullable(names.get(id.topicId()))
                            .filter(topic -> !atSource.getOrDefault(group, Map.of())
                                    .containsKey(new SourcePartition(topic, id.partition())))
                            .isPresent())
                    .toList();
            if (!obsolete.isEmpty()) {
                requireNoFault(context.groups()
                        .ask(new GroupRequest.DeleteOffsets(group, obsolete))
                        .results());
                changed.add(group);
            }
        }
        return changed;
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

    private void commit(String group, List<NewOffset> offsets) {
        List<NewOffset> inCopies = offsets.stream()
                .filter(offset -> context.image()
                        .topic(offset.partition().topicId())
                        .filter(CopyEpochs::isCopy)
                        .isPresent())
                .toList();
        for (List<NewOffset> some : Lists.partition(inCopies, OFFSETS_PER_COMMIT)) {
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
