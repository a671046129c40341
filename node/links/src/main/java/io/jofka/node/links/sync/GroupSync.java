package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.machine.CopiedOffsets;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Commits the offsets that groups have at the source. They get no leader epoch, since the two clusters count those separately. */
record GroupSync(LinkContext context, List<TopicCopy> copies, Map<SourcePartition, PartitionOffsets> local) {
    /** Unchanged offsets are committed again, so that they do not expire. */
    private static final long RENEWAL_MS = TimeUnit.DAYS.toMillis(1);

    private static final int OFFSETS_PER_COMMIT = 1_000;

    /**
     * @param errors one for each group whose offsets were rejected
     * @param active the groups that have members here, and so keep their own offsets
     */
    record Result(List<String> errors, List<String> active) {}

    static Predicate<String> selection(LinkRow link) {
        return group -> Wildcards.matches(link.getGroupsList(), group);
    }

    Result run(Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        Map<String, List<NewOffset>> wanted = new TreeMap<>();
        Map<String, UUID> ids = copies.stream()
                .collect(Collectors.toMap(TopicCopy::name, copy -> copy.topic().id()));
        atSource.forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
            UUID id = ids.get(partition.topic());
            PartitionOffsets here = local.get(partition);
            if (id != null && here != null) {
                wanted.computeIfAbsent(group, _ -> new ArrayList<>())
                        .add(new NewOffset(
                                new TopicPartition(id, partition.number()),
                                CopiedOffsets.limit(offset.offset(), here.logStartOffset(), here.highWatermark()),
                                OptionalInt.empty(),
                                offset.metadata()));
            }
        }));
        if (wanted.isEmpty()) {
            return result;
        }
        Map<String, GroupResponse.Listed> known = new HashMap<>();
        context.groups()
                .list(new GroupRequest.ListGroups(Set.of(), Set.of()))
                .forEach(one -> known.put(one.group(), one));
        wanted.forEach((group, offsets) -> {
            Optional<GroupResponse.Listed> here = Optional.ofNullable(known.get(group));
            if (here.filter(one -> one.state() != GroupState.EMPTY).isPresent()) {
                result.active().add(group);
                return;
            }
            try {
                // consumers that have read here must not be moved back
                commit(
                        group,
                        offsets,
                        here.filter(one -> !one.protocolType().isEmpty()).isPresent());
            } catch (ProblemException e) {
                result.errors().add("The offsets of group " + group + " cannot be copied: " + e.getMessage());
            }
        });
        return result;
    }

    private void commit(String group, List<NewOffset> wanted, boolean forwardOnly) {
        Map<TopicPartition, GroupResponse.CommittedOffset> committed = new HashMap<>();
        context.groups()
                .ask(new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty()))
                .offsets()
                .forEach(one -> committed.put(one.offset().partition(), one));
        List<NewOffset> changed = wanted.stream()
                .filter(offset -> isDue(offset, committed.get(offset.partition()), forwardOnly))
                .filter(offset -> context.image()
                        .topic(offset.partition().topicId())
                        .filter(CopyEpochs::isCopy)
                        .isPresent())
                .toList();
        for (List<NewOffset> some : Lists.partition(changed, OFFSETS_PER_COMMIT)) {
            Optional<Fault> fault = context
                    .groups()
                    .ask(new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, forwardOnly))
                    .results()
                    .stream()
                    .flatMap(Optional::stream)
                    .findFirst();
            if (fault.isPresent()) {
                throw new ProblemException(fault.get(), fault.get().title() + ".");
            }
        }
    }

    private boolean isDue(NewOffset wanted, GroupResponse.@Nullable CommittedOffset here, boolean forwardOnly) {
        if (here == null) {
            return true;
        } else if (forwardOnly && wanted.offset() < here.offset().offset()) {
            return false;
        }
        return !wanted.equals(here.offset()) || context.wallMs() - here.committedAtMs() > RENEWAL_MS;
    }
}
