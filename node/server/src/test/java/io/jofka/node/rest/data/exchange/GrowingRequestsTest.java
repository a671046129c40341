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
        limit.growOrRelease(0, 50);
        limit.growOrRelease(0, 50);
        assertThrows(ProblemException.class, () -> limit.growOrRelease(50, 1));
        limit.growOrRelease(50, 50);
        assertThat(limit.used(), is(100L));
    }
}
