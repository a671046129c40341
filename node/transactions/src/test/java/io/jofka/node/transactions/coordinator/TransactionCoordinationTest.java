package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages.ControllerContact;
import org.junit.jupiter.api.Test;

class TransactionCoordinationTest {
    private static Fault certain(Fault fault, ControllerContact contact) {
        return TransactionCoordination.retriableIfIsolated(new Outcome.Rejected<>(fault, ""), contact)
                        instanceof Outcome.Rejected<?> rejected
                ? rejected.fault()
                : Fault.INTERNAL;
    }

    @Test
    void aCoordinatorThatMayBeReplacedFencesNobody() {
        assertThat(
                certain(Fault.FENCED_TRANSACTIONAL_ID, ControllerContact.DOUBTFUL),
                is(Fault.COORDINATOR_NOT_AVAILABLE));
        assertThat(
                certain(Fault.FENCED_TRANSACTIONAL_ID, ControllerContact.CURRENT), is(Fault.FENCED_TRANSACTIONAL_ID));
        assertThat("it may be done", certain(Fault.OUTCOME_UNKNOWN, ControllerContact.LOST), is(Fault.OUTCOME_UNKNOWN));
    }
}
