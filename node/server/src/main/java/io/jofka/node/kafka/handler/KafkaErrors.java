package io.jofka.node.kafka.handler;

import io.jofka.api.fault.Fault;
import org.apache.kafka.common.protocol.Errors;

/** Maps faults to Kafka's error codes. */
public final class KafkaErrors {
    private KafkaErrors() {}

    public static Errors of(Fault fault) {
        return Errors.forCode(fault.kafkaCode());
    }

    /**
     * For produce. Uses codes on which producers refresh their metadata and retry if another node, or this one later,
     * can accept the records.
     */
    public static Errors forProduce(Fault fault) {
        return switch (of(fault)) {
            case LEADER_NOT_AVAILABLE, UNKNOWN_PRODUCER_ID -> Errors.NOT_LEADER_OR_FOLLOWER;
            // Clients take the code for success, but a producer that started above 0 may never have stored the batch.
            case DUPLICATE_SEQUENCE_NUMBER -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case UNSUPPORTED_FOR_MESSAGE_FORMAT -> Errors.INVALID_RECORD;
            // Most clients treat the quota code as fatal here and drop the records.
            case THROTTLING_QUOTA_EXCEEDED -> Errors.REQUEST_TIMED_OUT;
            case Errors other -> other;
        };
    }

    /** For fetch and offset lookups. Consumers know only these codes and fail on any other. */
    public static Errors forFetch(Fault fault) {
        return switch (of(fault)) {
            case NOT_LEADER_OR_FOLLOWER, LEADER_NOT_AVAILABLE -> Errors.NOT_LEADER_OR_FOLLOWER;
            case THROTTLING_QUOTA_EXCEEDED, REQUEST_TIMED_OUT -> Errors.REPLICA_NOT_AVAILABLE;
            case FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    KAFKA_STORAGE_ERROR,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    OFFSET_OUT_OF_RANGE,
                    TOPIC_AUTHORIZATION_FAILED,
                    CORRUPT_MESSAGE,
                    INVALID_REQUEST -> of(fault);
            case Errors other -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** For controller requests. On NOT_CONTROLLER, admin clients look for another controller and retry. */
    public static Errors forAdmin(Fault fault) {
        return switch (fault) {
            case SHUTTING_DOWN, OVERLOADED, TOO_MANY_REQUESTS -> Errors.NOT_CONTROLLER;
            case Fault other -> of(other);
        };
    }
}
