package io.jofka.node.live.monitor;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.live.monitor.PeerPoller.Presence;
import io.jofka.node.live.proto.NodeReportResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerPollerTest {
    private static final NodeReportResponse REPORT =
            NodeReportResponse.newBuilder().setIncarnation(7).setLastEvent(12).build();

    private final PeerPoller peer = new PeerPoller(0);

    private static long ms(long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }

    private void responds(long atMs) {
        assertThat(peer.nextRequest(ms(atMs), true, false).isPresent(), is(true));
        peer.succeeded(REPORT, ms(atMs), 0);
    }

    @Test
    void oneQuestionIsOpenAtATimeAndTheNextGoesOnWhereTheAnswerEnded() {
        assertThat(peer.nextRequest(0, true, false).orElseThrow().getIncarnation(), is(0L));
        assertThat(peer.nextRequest(ms(10), true, false), is(Optional.empty()));
        peer.succeeded(REPORT, ms(20), ms(100));
        assertThat(peer.nextRequest(ms(119), true, false), is(Optional.empty()));
        assertThat(peer.nextRequest(ms(120), true, false).orElseThrow().getEventsAfter(), is(12L));
    }

    @Test
    void whoStandsStillIsSilentWithinTwoSeconds() {
        responds(0);
        assertThat(peer.presenceChange(0), is(Optional.empty()));
        peer.nextRequest(ms(1), true, false);
        assertThat(peer.presenceChange(ms(1_700)), is(Optional.empty()));
        assertThat(peer.presenceChange(ms(1_900)), is(Optional.of(Presence.SILENT)));
        assertThat(peer.presenceChange(ms(2_000)), is(Optional.empty()));
        assertThat(peer.isResponding(), is(false));
        peer.succeeded(REPORT, ms(5_000), 0);
        assertThat(peer.presenceChange(ms(5_000)), is(Optional.of(Presence.RESPONDING)));
    }

    @Test
    void whoseAddressRefusesTwiceIsSilentAtOnce() {
        responds(0);
        peer.presenceChange(0);
        peer.failed(true, ms(10));
        assertThat(peer.presenceChange(ms(10)), is(Optional.empty()));
        peer.failed(true, ms(220));
        assertThat(peer.presenceChange(ms(220)), is(Optional.of(Presence.SILENT)));
    }

    @Test
    void aRequestThatMayWaitForLongIsReplacedWhenSomebodyReads() {
        responds(0);
        peer.presenceChange(0);
        int unreadMs = peer.nextRequest(ms(1), false, false).orElseThrow().getWaitMs();
        int unread = peer.latestRequest();
        assertThat(peer.presenceChange(ms(unreadMs)), is(Optional.empty()));
        assertThat(peer.nextRequest(ms(3_000), false, false), is(Optional.empty()));
        assertThat(peer.nextRequest(ms(3_000), true, false).orElseThrow().getWaitMs(), is(lessThan(unreadMs)));
        assertThat("the earlier one is ignored", peer.latestRequest(), is(unread + 1));
        assertThat(peer.presenceChange(ms(4_700)), is(Optional.empty()));
        assertThat(peer.presenceChange(ms(4_900)), is(Optional.of(Presence.SILENT)));
    }

    @Test
    void aBrokenConnectionIsTriedAgainImmediatelyAndThenAtIntervals() {
        responds(0);
        peer.nextRequest(ms(1), true, false);
        peer.failed(false, ms(10));
        assertThat(peer.nextRequest(ms(10), true, false).isPresent(), is(true));
        peer.failed(true, ms(11));
        assertThat(peer.nextRequest(ms(12), true, false), is(Optional.empty()));
        assertThat(peer.nextRequest(ms(211), true, false).isPresent(), is(true));
    }

    @Test
    void whoWasNeverHeardIsNotMissed() {
        assertThat(peer.presenceChange(ms(60_000)), is(Optional.empty()));
        assertThat(peer.isResponding(), is(false));
    }
}
