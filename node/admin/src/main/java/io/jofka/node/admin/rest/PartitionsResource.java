package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Partition;
import io.jofka.api.model.PartitionPage;
import io.jofka.api.model.PartitionProducer;
import io.jofka.api.model.PartitionProducerPage;
import io.jofka.api.model.Segment;
import io.jofka.api.model.SegmentPage;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import io.jofka.node.storage.Log.SegmentInfo;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Partitions of a topic: replica placement, offsets, active producers and segment files. */
@Singleton
@Path("/topics/{topic}/partitions")
@Produces(MediaType.APPLICATION_JSON)
public final class PartitionsResource {
    private final Platform platform;
    private final TopicViews views;

    @Inject
    PartitionsResource(Platform platform) {
        this.platform = platform;
        this.views = new TopicViews(platform);
    }

    @GET
    public PartitionPage list(
            @PathParam("topic") String name,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken,
            @QueryParam("offsets") @DefaultValue("true") boolean withOffsets) {
        Paging paging = Paging.of(limit, pageToken);
        TopicImage topic = views.find(name);
        Paging.Slice<PartitionImage> slice = paging.byNumber(topic.partitions(), p -> (long) p.partition());
        List<Partition> items = withOffsets
                ? views.partitions(topic, slice.items())
                : TopicViews.partitionsWithoutOffsets(topic, slice.items());
        return new PartitionPage(items, slice.nextPageToken().orElse(null), slice.total());
    }

    @GET
    @Path("/{partition}")
    public Partition get(@PathParam("topic") String name, @PathParam("partition") String partition) {
        TopicImage topic = views.find(name);
        return views.partition(topic, views.find(topic, partition));
    }

    @GET
    @Path("/{partition}/producers")
    public PartitionProducerPage producers(
            @PathParam("topic") String name,
            @PathParam("partition") String partition,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        TopicPartition id = localReplica(name, partition).partition();
        List<ReplicaDescriptions.ProducerEntry> sorted = platform.partitions().replicas().producers(id).stream()
                .sorted(Comparator.comparingLong(ReplicaDescriptions.ProducerEntry::producerId))
                .toList();
        Paging.Slice<ReplicaDescriptions.ProducerEntry> slice =
                paging.byNumber(sorted, ReplicaDescriptions.ProducerEntry::producerId);
        return new PartitionProducerPage(
                slice.map(PartitionsResource::producer), slice.nextPageToken().orElse(null), slice.total());
    }

    @GET
    @Path("/{partition}/segments")
    public SegmentPage segments(
            @PathParam("topic") String name,
            @PathParam("partition") String partition,
            @QueryParam("limit") @DefaultValue("100") int limit,
            @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        Paging.Slice<SegmentInfo> slice =
                paging.byNumber(localReplica(name, partition).segments(), SegmentInfo::baseOffset);
        return new SegmentPage(
                slice.map(PartitionsResource::segment), slice.nextPageToken().orElse(null), slice.total());
    }

    private ReplicaDescriptions.Replica localReplica(String name, String partition) {
        TopicImage topic = views.find(name);
        int number = views.find(topic, partition).partition();
        return platform.partitions()
                .replicas()
                .replica(new TopicPartition(topic.id(), number))
                .orElseThrow(() -> new ProblemException(
                        Fault.NOT_LEADER,
                        "Node " + platform.nodeId() + " has no replica of partition " + number + " of topic '" + name
                                + "'."));
    }

    private static PartitionProducer producer(ReplicaDescriptions.ProducerEntry entry) {
        return new PartitionProducer(
                entry.producerId(),
                entry.producerEpoch(),
                entry.lastSequence(),
                Instant.ofEpochMilli(entry.lastTimestampMs()),
                entry.openTransactionStart() < 0 ? null : entry.openTransactionStart());
    }

    private static Segment segment(SegmentInfo info) {
        return new Segment(
                info.baseOffset(),
                info.endOffset(),
                info.sizeBytes(),
                info.maxTimestampMs() < 0 ? null : Instant.ofEpochMilli(info.maxTimestampMs()),
                info.active());
    }
}
