package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.queues.proto.Range;
import org.junit.jupiter.api.Test;

class IdsTest {
    @Test
    void theReasonShowsAnExpiredLockOnlyInARangeThatWasStoredWithoutTheFlag() {
        Range.Builder range = Range.newBuilder().setReason("The lock expired.");
        assertThat(Ids.hasLockExpired(range.build()), is(true));
        assertThat(Ids.hasLockExpired(range.setLockExpired(false).build()), is(false));
        assertThat(
                Ids.hasLockExpired(
                        range.setReason("Any words.").setLockExpired(true).build()),
                is(true));
    }
}
