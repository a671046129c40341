package io.jofka.node.kafka.handler;

import io.jofka.api.fault.Fault;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Maps faults of transaction coordinators to error codes; older clients fail on newer codes. */
public final class TransactionErrors {
    /** First versions with PRODUCER_FENCED (KIP-588). */
    private static final Map<ApiKeys, Integer> FENCED = Map.of(
            ApiKeys.INIT_PRODUCER_ID, 4,
            ApiKeys.ADD_PARTITIONS_TO_TXN, 2,
            ApiKeys.ADD_OFFSETS_TO_TXN, 2,
            ApiKeys.END_TXN, 2);

    /** First versions with TRANSACTION_ABORTABLE (KIP-890). */
    private static final Map<ApiKeys, Integer> ABORTABLE = Map.of(
            ApiKeys.PRODUCE, 11,
            ApiKeys.INIT_PRODUCER_ID, 5,
            ApiKeys.ADD_PARTITIONS_TO_TXN, 4,
            ApiKeys.ADD_OFFSETS_TO_TXN, 4,
            ApiKeys.END_TXN, 4,
            ApiKeys.TXN_OFFSET_COMMIT, 4);

    /** First version of Produce whose clients retry the code. */
    private static final int CONCURRENT_IN_PRODUCE = 12;

    private TransactionErrors() {}

    public static Errors of(Fault fault, ApiKeys api, short version) {
        return switch (fault) {
            case FENCED_TRANSACTIONAL_ID ->
                version < FENCED.getOrDefault(api, Integer.MAX_VALUE)
                        ? Errors.INVALID_PRODUCER_EPOCH
                        : Errors.PRODUCER_FENCED;
            case TRANSACTION_ABORTABLE ->
                version < ABORTABLE.getOrDefault(api, Integer.MAX_VALUE)
                        ? Errors.INVALID_TXN_STATE
                        : Errors.TRANSACTION_ABORTABLE;
            case Fault other -> GroupErrors.of(other);
        };
    }

    /** For produce. Producers retry NOT_ENOUGH_REPLICAS without asking for new metadata. */
    public static Errors forProduce(Fault fault, short version) {
        return switch (fault) {
            case FENCED_TRANSACTIONAL_ID, TRANSACTION_ABORTABLE -> of(fault, ApiKeys.PRODUCE, version);
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS -> Errors.NOT_ENOUGH_REPLICAS;
            case CONCURRENT_TRANSACTIONS ->
                version < CONCURRENT_IN_PRODUCE ? Errors.NOT_ENOUGH_REPLICAS : Errors.CONCURRENT_TRANSACTIONS;
            case Fault other -> KafkaErrors.forProduce(other);
        };
    }
}
