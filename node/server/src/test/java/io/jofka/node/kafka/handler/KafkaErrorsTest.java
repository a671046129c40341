package io.jofka.node.kafka.handler;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import java.util.Set;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class KafkaErrorsTest {
    /** What a consumer knows; any other code from Fetch kills it. */
    private static final Set<Errors> FETCHABLE = Set.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.REPLICA_NOT_AVAILABLE,
            Errors.FENCED_LEADER_EPOCH,
            Errors.UNKNOWN_LEADER_EPOCH,
            Errors.KAFKA_STORAGE_ERROR,
            Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.UNKNOWN_TOPIC_ID,
            Errors.OFFSET_OUT_OF_RANGE,
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.CORRUPT_MESSAGE,
            Errors.INVALID_REQUEST,
            Errors.UNKNOWN_SERVER_ERROR);

    @ParameterizedTest
    @EnumSource
    void theMappingIsTheOneOfTheCatalogue(Fault fault) {
        assertThat(KafkaErrors.of(fault).code(), is(fault.kafkaCode()));
    }

    @ParameterizedTest
    @EnumSource
    void fetchAnswersOnlyCodesThatConsumersKnow(Fault fault) {
        assertThat(KafkaErrors.forFetch(fault), is(in(FETCHABLE)));
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "NOT_LEADER",
                "LEADER_NOT_AVAILABLE",
                "NOT_ENOUGH_REPLICAS",
                "SHUTTING_DOWN",
                "STORAGE_OFFLINE",
                "DISK_FULL",
                "OVERLOADED",
                "OUTCOME_UNKNOWN"
            })
    void producersRetryWhatMaySucceedLater(Fault fault) {
        assertThat(KafkaErrors.forProduce(fault).exception(), is(instanceOf(RetriableException.class)));
    }

    /** What sarama, librdkafka, franz-go, kafkajs and the Java client all send again; the code for quotas is not. */
    @Test
    void loadIsNothingThatProducersAndAdministratorsGiveUpAt() {
        for (Fault load : Set.of(Fault.OVERLOADED, Fault.TOO_MANY_REQUESTS)) {
            assertThat(KafkaErrors.forProduce(load), is(Errors.REQUEST_TIMED_OUT));
            assertThat(KafkaErrors.forAdmin(load), is(Errors.NOT_CONTROLLER));
            assertThat(GroupErrors.of(load), is(Errors.COORDINATOR_LOAD_IN_PROGRESS));
        }
    }

    /** sarama ends its session on COORDINATOR_NOT_AVAILABLE here. */
    @Test
    void aRebalanceThatTakesLongIsNothingThatConsumersGiveUpAt() {
        Errors late = GroupErrors.of(Fault.OUTCOME_UNKNOWN);
        assertThat(
                GroupErrors.replaceIfUnavailable(late, Errors.REBALANCE_IN_PROGRESS), is(Errors.REBALANCE_IN_PROGRESS));
        assertThat(
                GroupErrors.replaceIfUnavailable(Errors.UNKNOWN_MEMBER_ID, Errors.NOT_COORDINATOR),
                is(Errors.UNKNOWN_MEMBER_ID));
    }

    @Test
    void aStoppingControllerIsAskedAgainElsewhere() {
        assertThat(KafkaErrors.forAdmin(Fault.SHUTTING_DOWN), is(Errors.NOT_CONTROLLER));
    }
}
