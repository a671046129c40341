package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.SimulatedClock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions of two nodes with the same metadata, in simulated time. */
final class SessionsTest {
    private final MemoryUsers users = new MemoryUsers();
    private final MemoryAccess access = new MemoryAccess();
    private final SimulatedClock clock = new SimulatedClock(TimeUnit.DAYS.toMillis(20_000));
    private final Images images = new Images(access);
    private final Sessions first = new Sessions(1, users, images, access, clock);
    private final Sessions second = new Sessions(2, users, images, access, clock);
    private final Authenticator authenticator = new Authenticator(users, clock, new SecureRandomSource());

    @BeforeEach
    void ann() {
        users.set("ann ä", "secret of ann");
        users.set("bob", "secret of bob");
    }

    private String begin(Sessions node, String user, String password) throws AuthenticationFailure {
        return node.begin(authenticator.password(user, password, "Basic", "a"));
    }

    private static void assertRejected(Sessions node, String session, String reason) {
        AuthenticationFailure failure = assertThrows(AuthenticationFailure.class, () -> node.resume(session));
        assertThat(failure.getMessage(), containsString(reason));
    }

    @Test
    void everyNodeAcceptsASession() throws AuthenticationFailure {
        String session = begin(first, "ann ä", "secret of ann");
        for (Sessions node : List.of(first, second)) {
            Login login = node.resume(session).login();
            assertThat(login.principal().toString(), is("User:ann ä"));
            assertThat(login.mechanism(), is("Session"));
            assertThat(login.isValid(users.get(), clock.wallMs()), is(true));
            assertThat(login.isValid(users.get(), clock.wallMs() + SessionTicket.MAX_LIFETIME_MS), is(false));
        }
    }

    @Test
    void aSessionOutlivesARestartOfItsNode() throws AuthenticationFailure {
        String session = begin(first, "bob", "secret of bob");
        Sessions restarted = new Sessions(1, users, images, access, clock);
        begin(restarted, "bob", "secret of bob");
        assertThat(restarted.resume(session).login().principal().name(), is("bob"));
    }

    @Test
    void aSessionThatIsNotUsedEndsAfterAQuarterOfAnHour() throws AuthenticationFailure {
        String session = begin(first, "bob", "secret of bob");
        clock.advanceMs(SessionTicket.IDLE_MS - 1);
        assertThat(second.resume(session).login().principal().name(), is("bob"));
        clock.advanceMs(1);
        assertRejected(second, session, "expired");
    }

    @Test
    void aSessionInUseLastsTwelveHours() throws AuthenticationFailure {
        String session = begin(first, "bob", "secret of bob");
        long stepMs = TimeUnit.MINUTES.toMillis(10);
        for (long agoMs = stepMs; agoMs < SessionTicket.MAX_LIFETIME_MS; agoMs += stepMs) {
            clock.advanceMs(stepMs);
            Sessions node = agoMs / stepMs % 2 == 0 ? first : second;
            session = node.resume(session).renewed().orElse(session);
        }
        clock.advanceMs(stepMs);
        assertRejected(first, session, "expired");
    }

    @Test
    void aSessionIsNotSignedAgainWithinAMinute() throws AuthenticationFailure {
        String session = begin(first, "bob", "secret of bob");
        clock.advanceMs(TimeUnit.MINUTES.toMillis(1) - 1);
        assertThat(first.resume(session).renewed(), is(Optional.empty()));
        clock.advanceMs(1);
        assertThat(first.resume(session).renewed().isPresent(), is(true));
    }

    @Test
    void aNewPasswordEndsTheSessionsOfItsUserOnly() throws AuthenticationFailure {
        String session = begin(first, "ann ä", "secret of ann");
        String other = begin(first, "bob", "secret of bob");
        users.set("ann ä", "another secret");
        assertRejected(first, session, "not valid");
        assertRejected(second, session, "not valid");
        assertThat(second.resume(other).login().principal().name(), is("bob"));
    }

    @Test
    void nothingOfASessionCanBeChanged() throws AuthenticationFailure {
        String session = begin(first, "bob", "secret of bob");
        String[] parts = session.split("\\.");
        for (int i = 0; i < parts.length; i++) {
            String[] changed = parts.clone();
            changed[i] = changed[i].startsWith("1") ? "2" + changed[i].substring(1) : "1" + changed[i].substring(1);
            assertThrows(AuthenticationFailure.class, () -> second.resume(String.join(".", changed)));
        }
        assertRejected(second, begin(first, "ann ä", "secret of ann").replaceFirst("^[^.]+", parts[0]), "not valid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "......", "a.b.c.d.e.f.g", "Ym9i.x.1.99999999999999.1.0.", "%.x.1.2.1.0.AA"})
    void otherTextIsNoSession(String text) {
        assertThrows(AuthenticationFailure.class, () -> first.resume(text));
    }

    @Test
    void aNodeWaitsForMetadataThatTheSigningNodeHas() throws AuthenticationFailure {
        images.index = 7;
        String session = begin(first, "bob", "secret of bob");
        Images late = new Images(new MemoryAccess());
        late.index = 6;
        late.arrives = access;
        Sessions third = new Sessions(3, users, late, access, clock);
        assertThat(third.resume(session).login().principal().name(), is("bob"));
    }

    @Test
    void aNodeWithoutAControllerAcceptsItsOwnSessions() throws AuthenticationFailure {
        Images alone = new Images(new MemoryAccess());
        Sessions node = new Sessions(1, users, alone, access, clock);
        String session = begin(node, "bob", "secret of bob");
        clock.advanceMs(TimeUnit.MINUTES.toMillis(10));
        String renewed = node.resume(session).renewed().orElseThrow();
        clock.advanceMs(TimeUnit.MINUTES.toMillis(10));
        assertThat(node.resume(renewed).login().principal().name(), is("bob"));
    }

    /** Metadata of one node. */
    private static final class Images implements MetadataImages {
        private MemoryAccess access;
        private long index = 1;

        /** What the node has once it has waited. */
        private MemoryAccess arrives;

        Images(MemoryAccess access) {
            this.access = access;
            this.arrives = access;
        }

        @Override
        public ClusterImage current() {
            return new Image(index, access.tables());
        }

        @Override
        public boolean await(long wanted, int timeoutMs) {
            access = arrives;
            index = wanted;
            return true;
        }

        @Override
        public void onChange(Listener listener) {
            listener.changed(current(), current());
        }
    }

    private record Image(long index, AccessTables access) implements BareImage {
        @Override
        public Collection<TopicImage> topics() {
            return List.of();
        }
    }
}
