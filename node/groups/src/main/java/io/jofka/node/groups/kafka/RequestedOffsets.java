package io.jofka.node.groups.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The offsets in a commit request. Each partition gets its error code at once, or when the coordinator has answered. */
public final class RequestedOffsets {
    /** Takes the offsets of one topic. */
    @FunctionalInterface
    public interface OfTopic {
        void add(int partition, long offset, int leaderEpoch, @Nullable String metadata, Consumer<Short> errorCode);
    }

    private final List<NewOffset> accepted = new ArrayList<>();
    private final List<Consumer<Short>> errorCodes = new ArrayList<>();

    public OfTopic topic(ClusterImage image, RequestContext call, boolean byId, String name, Uuid id) {
        Optional<TopicImage> known = byId ? image.topic(TopicIds.of(id)) : image.topic(name);
        boolean permitted = TopicAccess.permits(call, known, name);
        Errors unknown = byId && known.isEmpty() ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        return (partition, offset, leaderEpoch, metadata, errorCode) -> {
            Optional<TopicPartition> where = RequestedPartitions.find(known, partition);
            if (permitted && where.isPresent()) {
                OptionalInt epoch = leaderEpoch == -1 ? OptionalInt.empty() : OptionalInt.of(leaderEpoch);
                accepted.add(new NewOffset(where.get(), offset, epoch, metadata == null ? "" : metadata));
                errorCodes.add(errorCode);
            } else {
                errorCode.accept((permitted ? unknown : Errors.TOPIC_AUTHORIZATION_FAILED).code());
            }
        };
    }

    /** Those of partitions that exist and that the client may use. */
    public List<NewOffset> accepted() {
        return accepted;
    }

    /** Sends the response once the coordinator's answer has given the accepted offsets their error codes. */
    public HandlerReply reply(
            CompletableFuture<Outcome<Committed>> answer, Function<Fault, Errors> errors, ApiMessage response) {
        return new HandlerReply.Later(answer.thenApply(outcome -> {
            for (int i = 0; i < errorCodes.size(); i++) {
                Optional<Fault> fault = switch (outcome) {
                    case Outcome.Ok<Committed>(Committed committed) ->
                        committed.results().get(i);
                    case Outcome.Rejected<Committed> rejected -> Optional.of(rejected.fault());
                };
                errorCodes.get(i).accept(fault.map(errors).orElse(Errors.NONE).code());
            }
            return new HandlerReply.Now(response);
        }));
    }
}
