package io.jofka.node.lab;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.ReplicaFiles;
import io.jofka.node.common.ReplicaFiles.Batch;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.lab.LabPeers.Reply;
import io.jofka.node.lab.proto.CheckCopy;
import io.jofka.node.lab.proto.LabRequest;
import io.jofka.node.lab.proto.LabResponse;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.storage.StorageFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Flips a bit in a replica of this node, but only after another in-sync replica has read its copy of the batch. A node
 * confirms no copy while it is about to flip a bit itself, so two nodes never rely on each other. Thread-safe; blocks.
 * Methods return why they refuse, or an empty text.
 */
final class BitFlips {
    private final int self;
    private final Supplier<ClusterImage> images;
    private final ReplicaFiles files;
    private final LabPeers peers;
    private final int responseMs;
    private final EventSink events;
    private final AtomicBoolean flipping = new AtomicBoolean();

    BitFlips(
            int self,
            Supplier<ClusterImage> images,
            ReplicaFiles files,
            LabPeers peers,
            int responseMs,
            EventSink events) {
        this.self = self;
        this.images = images;
        this.files = files;
        this.peers = peers;
        this.responseMs = responseMs;
        this.events = events;
    }

    String flip() {
        if (!flipping.compareAndSet(false, true)) {
            return busy();
        }
        try {
            return flipInNewestTopic();
        } catch (StorageFailure e) {
            return failed(e);
        } finally {
            flipping.set(false);
        }
    }

    private String flipInNewestTopic() {
        List<TopicImage> topics = images.get().topics().stream()
                .filter(topic -> !topic.internal())
                .sorted(Comparator.comparingLong(TopicImage::createdIndex).reversed())
                .toList();
        String rejection = "node " + self + " has no in-sync replica with committed records; produce some first";
        for (TopicImage topic : topics) {
            for (PartitionImage partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.id(), partition.partition());
                if (!partition.isr().contains(self)) {
                    continue;
                }
                Optional<Batch> batch = files.findCommittedBatch(id);
                if (files.isDamaged(id)) {
                    return damaged(id);
                }
                if (batch.isPresent() && partition.isr().size() > 1) {
                    String noCopy = confirmCopy(id, partition, batch.get());
                    return noCopy.isEmpty() ? flip(id, batch.get()) : noCopy;
                }
                if (batch.isPresent()) {
                    rejection = name(id) + " has no other in-sync replica, so its records could not be repaired";
                }
            }
        }
        return rejection;
    }

    private String confirmCopy(TopicPartition id, PartitionImage partition, Batch batch) {
        LabRequest request = LabRequest.newBuilder()
                .setCheckCopy(CheckCopy.newBuilder()
                        .setTopicHigh(id.topicId().getMostSignificantBits())
                        .setTopicLow(id.topicId().getLeastSignificantBits())
                        .setPartition(id.partition())
                        .setBaseOffset(batch.baseOffset())
                        .setCrc(batch.crc()))
                .build();
        Map<Integer, Reply> replies = peers.sendToAll(
                request, node -> node != self && partition.replicas().contains(node), responseMs);
        boolean confirmed = false;
        for (Map.Entry<Integer, Reply> reply : replies.entrySet()) {
            if (reply.getValue() instanceof Reply.Answered(LabResponse report)) {
                if (!report.getRefused().isEmpty()) {
                    return report.getRefused();
                }
                confirmed |= report.getHasCopy() && partition.isr().contains(reply.getKey());
            }
        }
        return confirmed ? "" : "no other in-sync replica of " + name(id) + " confirmed that it has an intact copy";
    }

    private String flip(TopicPartition id, Batch batch) {
        Runnable announce = () -> events.publish(
                "lab.flipped",
                "Failure lab: a bit is flipped in " + name(id) + " on node " + self + ".",
                Map.of("verb", "flip-bit", "node", self, "partition", id.toString(), "damagedAt", batch.baseOffset()));
        return files.flipBit(id, batch, announce) ? "" : "the log of " + name(id) + " has changed; try again";
    }

    /** Answers a node that wants to damage its copy of a batch. */
    LabResponse check(CheckCopy request) {
        TopicPartition id =
                new TopicPartition(new UUID(request.getTopicHigh(), request.getTopicLow()), request.getPartition());
        LabResponse.Builder response = LabResponse.newBuilder();
        // first, so that the read sees every flip that has ended
        if (flipping.get()) {
            return response.setRefused(busy()).build();
        }
        try {
            response.setHasCopy(files.hasIntactBatch(id, new Batch(request.getBaseOffset(), request.getCrc())));
            return response.setRefused(files.isDamaged(id) ? damaged(id) : "").build();
        } catch (StorageFailure e) {
            return response.setRefused(failed(e)).build();
        }
    }

    private String busy() {
        return "node " + self + " is flipping a bit at the moment; try again";
    }

    private String damaged(TopicPartition id) {
        return name(id) + " is damaged on node " + self + "; wait for its repair";
    }

    private String failed(StorageFailure failure) {
        return "node " + self + " cannot use its log: " + failure.getMessage();
    }

    private String name(TopicPartition id) {
        return images.get()
                .topic(id.topicId())
                .map(topic -> "partition " + id.partition() + " of " + topic.name())
                .orElse("partition " + id);
    }
}
