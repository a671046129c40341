package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Wildcards;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes copies, so that the link copies them again. Only if the source has the topics: otherwise these are the only records left. Blocks. */
record CopyReset(LinkContext context, LinkRow link, SourceView source) {
    private static final int COMPARISON_POLLS = 600;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** @param names of copies, or patterns for those of a rehearsal */
    void reset(List<String> names) {
        List<TopicCopy> all = LinkRows.copies(context.image(), link.getName());
        BiPredicate<String, TopicCopy> matches = (name, copy) -> name.equals(copy.name())
                || (copy.row().getIsRehearsal() && Wildcards.matches(List.of(name), copy.name()));
        for (String name : names) {
            require(
                    all.stream().anyMatch(copy -> matches.test(name, copy)),
                    "Topic '" + name + "' is not a copy of link '" + link.getName() + "'.");
        }
        List<TopicCopy> copies = all.stream()
                .filter(copy -> names.stream().anyMatch(name -> matches.test(name, copy)))
                .toList();
        for (TopicCopy copy : copies) {
            require(
                    source.topics().containsKey(copy.name()) && SourceView.selects(link, copy.name()),
                    "Topic '" + copy.name()
                            + "' would not be copied again, since the source does not have it or the link no longer selects it. Promote or delete it.");
        }
        returnGroups(copies);
        delete(copies.stream().map(TopicCopy::topic).toList());
    }

    /** The groups of a rehearsal go back to the source. No other group may lose offsets that the link would not bring back. */
    private void returnGroups(List<TopicCopy> copies) {
        GroupOwners owners = GroupOwners.read(context, link.getName());
        boolean endsRehearsal = copies.stream().anyMatch(copy -> copy.row().getIsRehearsal());
        // commits in a topic that has diverged, or was replaced, refer to lost records
        Set<UUID> valid = copies.stream()
                .filter(copy -> source.of(copy.name(), copy.row()).isPresent()
                        && copy.row().getState() != LinkedTopicRow.State.DIVERGED)
                .map(copy -> copy.topic().id())
                .collect(Collectors.toSet());
        List<OffsetPlan.Local> returned = new ArrayList<>();
        List<String> losers = new ArrayList<>();
        for (String group : new TreeSet<>(owners.listed().keySet())) {
            OffsetPlan.Local here = owners.local(group);
            owners.owner(here).ifPresent(row -> {
                if (endsRehearsal
                        && row.getReason() == MovedGroupRow.Reason.HAS_RUN_IN_REHEARSAL
                        && !here.offsets().isEmpty()) {
                    require(!here.hasMembers(), "Group " + group + " still runs in the rehearsal. Stop it first.");
                    returned.add(here);
                } else if (here.offsets().keySet().stream().anyMatch(one -> valid.contains(one.topicId()))) {
                    losers.add(group);
                }
            });
        }
        require(
                losers.isEmpty(),
                "These groups read the copies here, and would lose their offsets: " + Sentences.list(losers)
                        + ". Stop them, note and delete their offsets, and set these again after the reset.");
        for (OffsetPlan.Local here : returned) {
            GroupSync.delete(
                    context,
                    here.group(),
                    here.offsets().keySet().stream()
                            .filter(one -> !owners.topic(one).isPromoted())
                            .toList());
            owners.store(here.group(), Optional.empty());
        }
    }

    /** Waits until the adopted topics are compared with the source, and deletes those that it does not continue. */
    Report discardDiverged(Supplier<NodeReports> reports) {
        List<SourcePartition> open = uncompared(reports.get());
        for (int poll = 0; poll < COMPARISON_POLLS && !open.isEmpty(); poll++) {
            LockSupport.parkNanos(POLL_NANOS);
            open = uncompared(reports.get());
        }
        ClusterImage image = context.table().latest();
        List<TopicImage> topics = Stream.concat(
                        LinkRows.copies(image, link.getName()).stream()
                                .filter(copy -> copy.row().getHadRecords()
                                        && !copy.isFollowing()
                                        && source.of(copy.name(), copy.row()).isPresent())
                                .map(TopicCopy::topic),
                        NewTopics.plan(context, link, source).skipped().keySet().stream()
                                .filter(name -> LinkTables.row(image, name).isEmpty())
                                .flatMap(name -> image.topic(name).stream()))
                .toList();
        delete(topics);
        Report report = new Report();
        report.change(
                "Delete these topics, and copy them again: %s.", topics.stream().map(TopicImage::name));
        return report.add("not-compared", open);
    }

    private List<SourcePartition> uncompared(NodeReports reports) {
        return LinkRows.copies(context.image(), link.getName()).stream()
                .filter(copy -> copy.row().getHadRecords() && copy.isFollowing())
                .flatMap(copy -> reports.uncompared(copy).stream())
                .toList();
    }

    private void delete(List<TopicImage> topics) {
        // a promotion in the meantime changes the index
        List<TopicKey> keys = topics.stream()
                .map(topic ->
                        new TopicKey(Optional.empty(), Optional.of(topic.id()), Optional.of(topic.changedIndex())))
                .toList();
        for (List<TopicKey> some : Lists.partition(keys, LinkTable.ROWS_PER_CHANGE)) {
            context.platform()
                    .metadata()
                    .topics()
                    .deleteTopics(some, false, LinkTable.TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .forEach(ProblemException::valueOrThrow);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, problem);
        }
    }
}
