package io.jofka.sdk.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;

class SequenceNumbersTest {
    @Test
    void zeroFollowsTheLargestNumber() {
        SequenceNumbers sequences = new SequenceNumbers();
        sequences.allocate(Integer.MAX_VALUE);
        assertThat(sequences.allocate(3).first(), is(Integer.MAX_VALUE));
        assertThat("numbers are 2^31 - 1, 0, 1", sequences.allocate(1).first(), is(2));
    }

    @Test
    void anotherProducerIdFollowsTheLastEpoch() {
        SequenceNumbers sequences = new SequenceNumbers();
        for (int i = 0; i < Short.MAX_VALUE; i++) {
            sequences.bumpEpoch();
        }
        assertThat(sequences.allocate(5), equalTo(new SequenceNumbers.BatchSequenceId(0, Short.MAX_VALUE, 0)));
        sequences.bumpEpoch();
        assertThat(sequences.allocate(5), equalTo(new SequenceNumbers.BatchSequenceId(1, (short) 0, 0)));
    }
}
