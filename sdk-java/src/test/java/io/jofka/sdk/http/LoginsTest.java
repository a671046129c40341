package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoginsTest {
    private long nanos;
    private final Logins logins = new Logins(() -> "old", () -> nanos);

    private void respond(int status) {
        logins.onResponse("old", new HttpResponse(status, name -> Optional.empty(), new byte[0]));
    }

    @Test
    void rejectedCredentialsGetOneAttemptInAPauseAndNewOnesGetTheirsAtOnce() {
        respond(200);
        respond(401);
        assertThat(logins.recentRejection("old").isPresent(), is(true));
        assertThat(logins.recentRejection("new").isPresent(), is(false));

        nanos += Duration.ofSeconds(2).toNanos();
        assertThat(logins.recentRejection("old").isPresent(), is(false));
        assertThat(logins.recentRejection("old").isPresent(), is(true));

        respond(200);
        assertThat(logins.recentRejection("old").isPresent(), is(false));
    }
}
