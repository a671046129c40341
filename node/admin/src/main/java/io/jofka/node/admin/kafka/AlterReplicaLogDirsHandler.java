package io.jofka.node.admin.kafka;

import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** AlterReplicaLogDirs (KIP-113): a node has one log directory, so a replica is either there or cannot be moved. */
record AlterReplicaLogDirsHandler(ReplicaDescriptions replicas, MetadataImages images, int nodeId) {
    HandlerReply handle(AlterReplicaLogDirsRequestData request, RequestContext call) {
        Map<String, AlterReplicaLogDirTopicResult> results = new LinkedHashMap<>();
        for (var target : request.dirs()) {
            Errors ofDirectory = replicas.directories().stream()
                    .filter(directory -> directory.path().toString().equals(target.path()))
                    .map(directory -> directory.online() ? Errors.NONE : Errors.KAFKA_STORAGE_ERROR)
                    .findFirst()
                    .orElse(Errors.LOG_DIR_NOT_FOUND);
            for (var topic : target.topics()) {
                for (int partition : topic.partitions()) {
                    Errors error = ofDirectory == Errors.NONE ? ofReplica(topic.name(), partition) : ofDirectory;
                    results.computeIfAbsent(
                                    topic.name(), name -> new AlterReplicaLogDirTopicResult().setTopicName(name))
                            .partitions()
                            .add(new AlterReplicaLogDirPartitionResult()
                                    .setPartitionIndex(partition)
                                    .setErrorCode(error.code()));
                }
            }
        }
        return new HandlerReply.Now(new AlterReplicaLogDirsResponseData().setResults(List.copyOf(results.values())));
    }

    private Errors ofReplica(String topic, int partition) {
        return images.current()
                .topic(topic)
                .flatMap(known -> known.partition(partition))
                .map(known -> known.replicas().contains(nodeId) ? Errors.NONE : Errors.REPLICA_NOT_AVAILABLE)
                .orElse(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }
}
