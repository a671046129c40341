package io.jofka.node.groups.rest;

import io.jofka.api.model.Group;
import io.jofka.api.model.GroupFigures;
import io.jofka.api.model.GroupOffset;
import io.jofka.api.model.GroupOffsetPage;
import io.jofka.api.model.Member;
import io.jofka.api.model.TopicPartitions;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ApiNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.PartitionNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Converts groups to their API representation. Thread-safe. */
public record GroupViews(MetadataImages images) {

    private static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    /** @param description empty if the group was deleted after it was listed */
    static Group group(
            Listed listed, Optional<Description> description, OptionalInt coordinator, @Nullable GroupFigures stats) {
        return description
                .map(found -> group(found, coordinator, stats))
                .orElseGet(() -> new Group(
                        listed.group(),
                        ApiNames.of(listed.type()),
                        ApiNames.of(listed.state()),
                        nullIfEmpty(listed.protocolType()),
                        null,
                        null,
                        null,
                        null,
                        stats));
    }

    static Group group(Description group, OptionalInt coordinator, @Nullable GroupFigures stats) {
        return new Group(
                group.group(),
                ApiNames.of(group.type()),
                ApiNames.of(group.state()),
                nullIfEmpty(group.protocolType()),
                coordinator.isPresent() ? coordinator.getAsInt() : null,
                group.epoch(),
                nullIfEmpty(group.protocol()),
                group.members().size(),
                stats);
    }

    Member member(MemberDescription member) {
        return new Member(
                member.member(),
                ApiNames.of(member.type()),
                member.instance().orElse(null),
                nullIfEmpty(member.client().id()),
                nullIfEmpty(member.client().host()),
                member.epoch(),
                member.topics().isEmpty()
                        ? null
                        : member.topics().stream().filter(GroupViews::isVisible).toList(),
                nullIfEmpty(member.pattern()),
                partitions(member.assigned()),
                member.target().equals(member.assigned()) ? null : partitions(member.target()));
    }

    private List<TopicPartitions> partitions(Iterable<TopicPartition> partitions) {
        List<TopicPartitions> named = new ArrayList<>();
        PartitionNames.of(images.current(), partitions).forEach((topic, numbers) -> {
            if (isVisible(topic)) {
                named.add(new TopicPartitions(topic, numbers));
            }
        });
        return named;
    }

    /** Whether the caller may know of a topic. */
    public static boolean isVisible(String topic) {
        return CallerAccess.current().isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Sorted by topic and partition, without offsets of deleted topics. */
    List<GroupOffset> offsets(List<CommittedOffset> committed) {
        List<GroupOffset> offsets = new ArrayList<>();
        for (CommittedOffset entry : new Offsets(committed).positions()) {
            NewOffset offset = entry.offset();
            images.current()
                    .topic(offset.partition().topicId())
                    .map(TopicImage::name)
                    .filter(GroupViews::isVisible)
                    .ifPresent(topic -> offsets.add(new GroupOffset(
                            topic,
                            offset.partition().partition(),
                            offset.offset(),
                            offset.knownEpoch().isPresent()
                                    ? offset.knownEpoch().getAsInt()
                                    : null,
                            nullIfEmpty(offset.metadata()),
                            Instant.ofEpochMilli(entry.committedAtMs()).toString())));
        }
        offsets.sort(Comparator.comparing(GroupOffset::topic).thenComparingInt(GroupOffset::partition));
        return offsets;
    }

    static GroupOffsetPage page(Paging paging, List<GroupOffset> offsets) {
        Paging.Slice<GroupOffset> slice = paging.byText(offsets, offset -> key(offset.topic(), offset.partition()));
        return new GroupOffsetPage(slice.items(), slice.nextPageToken().orElse(null), slice.total(), null);
    }

    /**
     * A sort key by topic name, then partition number. Numbers have at most ten digits, and names contain no character
     * below the space.
     */
    private static String key(String topic, int partition) {
        return topic + " " + "%010d".formatted(partition);
    }
}
