package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.consensus.VoterHistory.Past;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Node 0 of five voters has lost its disk, and node 1 leads term 7. */
final class CatchUpTargetTest {
    private final Map<Integer, UUID> voters =
            IntStream.range(0, 5).boxed().collect(Collectors.toMap(id -> id, id -> new UUID(0, id)));
    private final Map<Integer, VoterHistory> responses =
            IntStream.range(1, 5).boxed().collect(Collectors.toMap(id -> id, _ -> response(Past.HISTORY, 7, voters)));

    private static VoterHistory response(Past past, int term, Map<Integer, UUID> known) {
        var details = new VoterHistory.Details(0, new UUID(1, 1), List.of(0, 1, 2, 3, 4), known);
        return VoterHistory.of(new VoterHistory(past, term, 1, 40, details).encodeResponse());
    }

    private Optional<Long> end() {
        return CatchUpTarget.of(0, voters, responses).map(CatchUpTarget::end);
    }

    @Test
    void everyOtherVoterMustAnswer() {
        assertThat(end(), is(Optional.of(40L)));
        responses.remove(4);
        assertThat(end(), is(Optional.empty()));
    }

    @Test
    void onlyAMinorityMayHaveLostItsDisks() {
        responses.put(4, response(Past.LOST, 0, Map.of()));
        assertThat(end(), is(Optional.of(40L)));
        responses.put(3, response(Past.NONE, 0, Map.of()));
        assertThat(end(), is(Optional.empty()));
    }

    @Test
    void aLaterTermOrOtherVotersMakeItWait() {
        responses.put(4, response(Past.HISTORY, 8, voters));
        assertThat(end(), is(Optional.empty()));
        responses.put(4, response(Past.HISTORY, 7, Map.of(4, new UUID(0, 4))));
        assertThat(end(), is(Optional.empty()));
    }
}
