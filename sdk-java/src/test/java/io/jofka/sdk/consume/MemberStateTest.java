package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.sameInstance;

import io.jofka.api.model.Membership;
import io.jofka.api.model.TopicPartitions;
import io.jofka.sdk.consume.MemberState.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberStateTest {
    private static final Membership WHOLE = membership(List.of());
    private static final Membership REVOKED = membership(List.of(new TopicPartitions("t", List.of(1))));

    private static Membership membership(List<TopicPartitions> revoked) {
        return new Membership(1, List.of(), revoked, List.of(), "c");
    }

    @Test
    void revokedPartitionsAreOwedUntilTheCoordinatorKnowsThatTheyAreReleased() {
        MemberState owing = MemberState.ABSENT.afterResponse(REVOKED);
        assertThat(owing.phase(), is(Phase.RELEASING));
        assertThat(owing.settling().phase(), is(Phase.SETTLING));
        assertThat("the report was lost", owing.settling().unsettled().phase(), is(Phase.RELEASING));
        assertThat("more was revoked", owing.settling().settled(REVOKED).phase(), is(Phase.RELEASING));
        assertThat(owing.settling().settled(WHOLE).phase(), is(Phase.JOINED));
    }

    @Test
    void noHeartbeatStartsWhileTheMemberSettles() {
        MemberState settling = MemberState.ABSENT.afterResponse(WHOLE).settling();
        assertThat(settling.sendsHeartbeats(), is(false));
        assertThat(
                "a commit is answered meanwhile", settling.afterResponse(WHOLE).sendsHeartbeats(), is(false));
    }

    @Test
    void aClosedMemberStaysClosedButKnowsItsMembership() {
        MemberState closed = MemberState.ABSENT.afterResponse(WHOLE).closed();
        assertThat(closed.afterResponse(REVOKED).phase(), is(Phase.CLOSED));
        assertThat(closed.membership(), is(WHOLE));
        assertThat(closed.ended(), sameInstance(closed));
        assertThat(closed.unsettled(), sameInstance(closed));
    }

    @Test
    void anEndedMembershipIsNews() {
        MemberState joined = MemberState.ABSENT.afterResponse(WHOLE);
        assertThat(joined.ended().membership(), nullValue());
        assertThat(joined.ended().requiresUpdateAfter(joined), is(true));
        assertThat(joined.afterResponse(WHOLE).requiresUpdateAfter(joined), is(false));
    }
}
