package io.jofka.node.groups.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.GroupOffset;
import io.jofka.api.model.GroupOffsetPage;
import io.jofka.api.model.TopicPartitions;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and deletes committed offsets of groups. Thread-safe; blocks. */
record GroupOffsets(GroupCalls groups, GroupViews views, MetadataImages images) {

    /** Throws a problem if the group does not exist. */
    List<CommittedOffset> stored(String group) {
        return fetch(group).offsets();
    }

    private GroupResponse.Offsets fetch(String group) {
        GroupResponse.Offsets found =
                groups.ask(new FetchOffsets(group, Optional.empty(), -1, Optional.empty(), WhilePending.REPORT));
        if (found.offsets().isEmpty() && found.unstable().isEmpty()) {
            var _ = groups.ask(new DescribeGroup(group));
        }
        return found;
    }

    GroupOffsetPage page(String group, Paging paging) {
        GroupResponse.Offsets found = fetch(group);
        GroupOffsetPage page = GroupViews.page(paging, views.offsets(found.offsets()));
        List<TopicPartitions> pending = PartitionNames.of(images.current(), found.unstable()).entrySet().stream()
                .map(one -> new TopicPartitions(one.getKey(), one.getValue()))
                .filter(one -> CallerAccess.current().isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, one.topic()))
                .toList();
        return new GroupOffsetPage(
                page.items(), page.nextPageToken(), page.total(), pending.isEmpty() ? null : pending);
    }

    List<GroupOffset> committed(String group) {
        return views.offsets(stored(group));
    }

    /** The result of a dry run, limited to one page of maximum size. */
    static GroupOffsetPage first(List<GroupOffset> offsets) {
        return GroupViews.page(new Paging(Paging.MAX_LIMIT, Optional.empty()), offsets);
    }

    /**
     * Deletes the offsets of these topics, or of all topics if the set is empty. With {@code dryRun}, only returns
     * them.
     */
    List<GroupOffset> delete(String group, Set<String> topics, boolean dryRun) {
        List<CommittedOffset> deleted = stored(group).stream()
                .filter(entry ->
                        topics.isEmpty() || topics.contains(name(entry.offset().partition())))
                .toList();
        deleted.stream()
                .map(entry -> name(entry.offset().partition()))
                .distinct()
                // nobody can have rights to a topic that is deleted
                .filter(topic -> !topic.isEmpty())
                .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic));
        if (!dryRun && !deleted.isEmpty()) {
            List<TopicPartition> partitions =
                    deleted.stream().map(entry -> entry.offset().partition()).toList();
            List<Optional<Fault>> results =
                    groups.ask(new DeleteOffsets(group, partitions)).results();
            reject(partitions, results);
        }
        if (!dryRun) {
            forgetUncommitted(group, topics);
        }
        return views.offsets(deleted);
    }

    /** A topic without commits has no offsets to delete, but counts for the lag. It stays while members read it. */
    private void forgetUncommitted(String group, Set<String> topics) {
        List<TopicPartition> partitions = LastTopics.of(groups.ask(LastTopics.request(group))).stream()
                .filter(name -> topics.isEmpty() || topics.contains(name))
                .filter(name -> CallerAccess.current().isVisible(AclOperation.READ, ResourceType.TOPIC, name))
                .flatMap(name -> images.current().topic(name).stream())
                .map(topic -> new TopicPartition(topic.id(), 0))
                .toList();
        if (!partitions.isEmpty()) {
            var _ = groups.ask(new DeleteOffsets(group, partitions));
        }
    }

    private String name(TopicPartition partition) {
        return images.current().topic(partition.topicId()).map(TopicImage::name).orElse("");
    }

    /** Throws a problem that lists the partitions whose offsets were not deleted. The other offsets stay deleted. */
    private void reject(List<TopicPartition> partitions, List<Optional<Fault>> results) {
        List<String> failed = new ArrayList<>();
        Fault first = Fault.INTERNAL;
        for (int i = 0; i < results.size(); i++) {
            Optional<Fault> fault = results.get(i);
            if (fault.isPresent()) {
                first = failed.isEmpty() ? fault.get() : first;
                failed.add(name(partitions.get(i)) + "/" + partitions.get(i).partition());
            }
        }
        if (!failed.isEmpty()) {
            throw new ProblemException(
                    first, "These offsets were not deleted: " + Parameters.abbreviate(String.join(", ", failed)) + ".");
        }
    }
}
