package io.jofka.node.broker.forward;

import io.jofka.node.broker.ReplicaDescriptions.Follower;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.broker.forward.proto.Directories;
import io.jofka.node.broker.forward.proto.Directory;
import io.jofka.node.broker.forward.proto.FollowerEnd;
import io.jofka.node.broker.forward.proto.LedPartition;
import io.jofka.node.broker.forward.proto.LogEnd;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Converts descriptions of replicas to the messages of forward.proto, and back. */
final class ReplicaDescriptionCodec {
    private ReplicaDescriptionCodec() {}

    static LedPartition of(Optional<LeaderDescription> described) {
        LedPartition.Builder message = LedPartition.newBuilder();
        described.ifPresent(led -> {
            message.setOffsets(ForwardCodec.of(led.offsets()))
                    .setSizeBytes(led.sizeBytes())
                    .setLocalStart(led.localStartOffset())
                    .setCompacted(led.compactedOffset())
                    .setOfflineReason(led.offlineReason());
            led.followers()
                    .forEach(follower -> message.addFollowers(FollowerEnd.newBuilder()
                            .setNode(follower.node())
                            .setEnd(follower.endOffset())
                            .setFetchedMsAgo(follower.fetchedMsAgo())));
        });
        return message.build();
    }

    static Optional<LeaderDescription> of(LedPartition message) {
        return message.hasOffsets()
                ? Optional.of(new LeaderDescription(
                        ForwardCodec.of(message.getOffsets()),
                        message.getSizeBytes(),
                        message.getOfflineReason(),
                        message.getFollowersList().stream()
                                .map(f -> new Follower(f.getNode(), f.getEnd(), f.getFetchedMsAgo()))
                                .toList(),
                        message.getLocalStart(),
                        message.getCompacted()))
                : Optional.empty();
    }

    static Directories of(List<LogDirectory> directories) {
        Directories.Builder message = Directories.newBuilder();
        directories.forEach(directory -> message.addDirectories(Directory.newBuilder()
                .setPath(directory.path().toString())
                .setOfflineReason(directory.offlineReason())
                .setTotalBytes(directory.totalBytes())
                .setUsableBytes(directory.usableBytes())));
        return message.build();
    }

    static List<LogDirectory> of(Directories message) {
        return message.getDirectoriesList().stream()
                .map(directory -> new LogDirectory(
                        Path.of(directory.getPath()),
                        directory.getOfflineReason().isEmpty(),
                        directory.getOfflineReason(),
                        directory.getTotalBytes(),
                        directory.getUsableBytes()))
                .toList();
    }

    static LogEnd of(io.jofka.node.broker.ReplicaDescriptions.LogEnd end) {
        return LogEnd.newBuilder()
                .setStart(end.startOffset())
                .setEnd(end.endOffset())
                .setLastEpoch(end.lastEpoch())
                .setHighWatermark(end.highWatermark())
                .setUnstableOffsets(end.endOffset() - end.stableOffset())
                .build();
    }

    static io.jofka.node.broker.ReplicaDescriptions.LogEnd of(LogEnd message) {
        return new io.jofka.node.broker.ReplicaDescriptions.LogEnd(
                message.getStart(),
                message.getEnd(),
                message.getLastEpoch(),
                message.getHighWatermark(),
                message.getEnd() - message.getUnstableOffsets());
    }
}
