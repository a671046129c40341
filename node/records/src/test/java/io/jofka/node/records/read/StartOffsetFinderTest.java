package io.jofka.node.records.read;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartOffsetFinderTest {
    private final List<Long> reads = new ArrayList<>();

    /** Retention has just moved the start of the log to 19. */
    private Optional<FetchOutcome.Rejected> read(long offset) {
        reads.add(offset);
        return Optional.of(new FetchOutcome.Rejected(
                        Fault.OFFSET_OUT_OF_RANGE, "deleted", new PartitionOffsets(19, 20, 20, 20, 0)))
                .filter(_ -> offset < 19);
    }

    @Test
    void onlyAnOffsetThatTheClientHasNamedCanBeOutOfRange() {
        StartOffsetFinder.readFrom(new OffsetSpec.FromEnd(2), 18, this::read);

        assertThat(reads, contains(18L, 19L));
        assertThrows(ProblemException.class, () -> StartOffsetFinder.readFrom(new OffsetSpec.At(18), 18, this::read));
    }
}
