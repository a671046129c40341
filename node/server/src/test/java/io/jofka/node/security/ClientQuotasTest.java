package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.sim.SimulatedClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What clients may use, in simulated time. */
final class ClientQuotasTest {
    private static final QuotaEntity EACH_CLIENT_OF_ANN = QuotaEntity.ofClient(Match.named("ann"), Match.DEFAULT);
    private static final QuotaEntity ANN = QuotaEntity.ofClient(Match.named("ann"), Match.IGNORED);
    private static final QuotaKey BYTES = QuotaKey.PRODUCER_BYTE_RATE;

    private final SimulatedClock clock = new SimulatedClock();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private QuotaTable table = QuotaTable.empty();
    private final ClientQuotas quotas = new ClientQuotas(() -> table, clock, metrics);

    private long delayMs(String user, String client, double bytes) {
        return TimeUnit.NANOSECONDS.toMillis(quotas.use(BYTES, user, client, bytes));
    }

    @Test
    void withoutAQuotaNobodyWaits() {
        assertThat(quotas.isActive(), is(false));
        assertThat(delayMs("ann", "a", 1e12), is(0L));
    }

    @Test
    void aClientWaitsUntilItKeepsToItsRateAgain() {
        table = table.with(ANN, BYTES, 100);
        assertThat("a burst of ten seconds", delayMs("ann", "a", 1_000), is(0L));
        assertThat(delayMs("ann", "a", 50), is(500L));
        clock.advanceMs(200);
        assertThat(delayMs("ann", "a", 0), is(300L));
        assertThat(delayMs("ann", "a", 100), is(1_300L));
        clock.advanceMs(1_300);
        assertThat(delayMs("ann", "a", 0), is(0L));
        assertThat("other users are free", delayMs("bob", "a", 1e12), is(0L));
        assertThat(
                metrics.get("jofka.quota.throttle.time")
                        .tag("quota", BYTES.text())
                        .functionTimer()
                        .count(),
                is(2.0));
    }

    @Test
    void overALongTimeAClientGetsItsRate() {
        table = table.with(ANN, BYTES, 100);
        double used = 0;
        long end = clock.nanos() + TimeUnit.MINUTES.toNanos(10);
        while (clock.nanos() < end) {
            used += 70;
            clock.advanceMs(Math.max(1, delayMs("ann", "a", 70)));
        }
        assertThat(Math.round(used / 600), is(102L));
    }

    @Test
    void clientsShareTheRateOfTheirUserUnlessEachHasItsOwn() {
        table = table.with(ANN, BYTES, 100);
        assertThat(delayMs("ann", "a", 1_000), is(0L));
        assertThat(delayMs("ann", "b", 100), is(1_000L));

        table = table.with(EACH_CLIENT_OF_ANN, BYTES, 10);
        assertThat(delayMs("ann", "a", 100), is(0L));
        assertThat(delayMs("ann", "b", 100), is(0L));
        assertThat(delayMs("ann", "b", 10), is(1_000L));
    }

    @Test
    void aChangedQuotaAppliesToWhatWasUsedBefore() {
        table = table.with(ANN, BYTES, 1);
        assertThat(delayMs("ann", "a", 100_010), is(100_000_000L));
        table = table.with(ANN, BYTES, 100_000);
        assertThat(delayMs("ann", "a", 0), is(1_000L));
        table = table.without(ANN, BYTES);
        assertThat(delayMs("ann", "a", 0), is(0L));
    }

    @Test
    void refusedConnectionsDoNotCount() {
        table = table.with(QuotaEntity.ofAddress(Match.DEFAULT), QuotaKey.CONNECTION_CREATION_RATE, 0.1);
        assertThat(quotas.connect("10.0.0.1"), is(0L));
        assertThat("the burst is one connection", quotas.connect("10.0.0.1"), is(0L));
        for (int i = 0; i < 3; i++) {
            assertThat(TimeUnit.NANOSECONDS.toSeconds(quotas.connect("10.0.0.1")), is(10L));
        }
        assertThat(quotas.connect("10.0.0.2"), is(0L));
    }
}
