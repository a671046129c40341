package io.jofka.node.rest.data.exchange;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import org.junit.jupiter.api.Test;

class GrowingRequestsTest {
    @Test
    void aRejectedRequestMakesRoomForTheOtherAtOnce() {
        AdmissionLimit limit = new AdmissionLimit(100, Fault.OVERLOADED, "full");
        limit.growOrLeave(0, 50);
        limit.growOrLeave(0, 50);
        assertThrows(ProblemException.class, () -> limit.growOrLeave(50, 1));
        limit.growOrLeave(50, 50);
        assertThat(limit.taken(), is(100L));
    }
}
