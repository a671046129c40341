package io.jofka.node.proxy.exchange;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.Map;

/** The errors whose codes do not follow from their faults; {@link CompatibleApi#errorCode} has the others. */
public enum ProxyError {
    TOPIC_REJECTED(40002, Fault.INVALID_PARAMETER),
    UNKNOWN_PARTITION(40402, Fault.UNKNOWN_TOPIC_OR_PARTITION),
    UNKNOWN_INSTANCE(40403, Fault.UNKNOWN_MEMBER_ID),
    OTHER_FORMAT(40601, Fault.NOT_ACCEPTABLE),
    REGISTRATION_FAILED(40801, Fault.POLICY_VIOLATION),
    NAME_IN_USE(40902, Fault.NAME_IN_USE),
    ILLEGAL_STATE(40903, Fault.INCONSISTENT_GROUP_PROTOCOL),
    KEY_SCHEMA_MISSING(42201, Fault.INVALID_BODY),
    VALUE_SCHEMA_MISSING(42202, Fault.INVALID_BODY),
    INVALID_CONSUMER_CONFIG(42204, Fault.INVALID_CONFIG),
    INVALID_SCHEMA(42205, Fault.INVALID_BODY),
    UNDECODABLE_RECORD(42206, Fault.INVALID_RECORD);

    private final int code;
    private final Fault fault;

    ProxyError(int code, Fault fault) {
        this.code = code;
        this.fault = fault;
    }

    public ProblemException of(String detail) {
        return new ProblemException(Problem.of(fault, detail).extra(Map.of(CompatibleApi.ERROR_CODE, code)));
    }

    /** Returns the partition, or throws a problem. */
    public static PartitionImage requirePartition(TopicImage topic, int number) {
        return topic.partition(number)
                .orElseThrow(() -> UNKNOWN_PARTITION.of("Topic '" + topic.name() + "' has no partition " + number
                        + "; it has " + topic.partitions().size() + "."));
    }
}
