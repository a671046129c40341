package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaTable.Limit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuotaTableTest {
    private static final QuotaKey KEY = QuotaKey.CONSUMER_BYTE_RATE;

    /** From the most to the least specific, as Kafka documents it. */
    private static final List<QuotaEntity> PRECEDENCE = List.of(
            QuotaEntity.ofClient(Match.named("ann"), Match.named("app")),
            QuotaEntity.ofClient(Match.named("ann"), Match.DEFAULT),
            QuotaEntity.ofClient(Match.named("ann"), Match.IGNORED),
            QuotaEntity.ofClient(Match.DEFAULT, Match.named("app")),
            QuotaEntity.ofClient(Match.DEFAULT, Match.DEFAULT),
            QuotaEntity.ofClient(Match.DEFAULT, Match.IGNORED),
            QuotaEntity.ofClient(Match.IGNORED, Match.named("app")),
            QuotaEntity.ofClient(Match.IGNORED, Match.DEFAULT));

    @Test
    void theMostSpecificQuotaLimitsAClient() {
        QuotaTable quotas = QuotaTable.empty();
        for (int i = 0; i < PRECEDENCE.size(); i++) {
            quotas =
                    quotas.with(PRECEDENCE.get(i), KEY, i + 1).with(PRECEDENCE.get(i), QuotaKey.PRODUCER_BYTE_RATE, 99);
        }
        for (int i = 0; i < PRECEDENCE.size(); i++) {
            assertThat(quotas.limit(KEY, "ann", "app").map(Limit::rate), is(Optional.of(i + 1.0)));
            quotas = quotas.without(PRECEDENCE.get(i), KEY);
        }
        assertThat(quotas.limit(KEY, "ann", "app"), is(Optional.empty()));
    }

    @Test
    void quotasOfOtherUsersAndClientIdsDoNotCount() {
        QuotaTable quotas = QuotaTable.empty()
                .with(QuotaEntity.ofClient(Match.named("bob"), Match.IGNORED), KEY, 1)
                .with(QuotaEntity.ofClient(Match.named("ann"), Match.named("other")), KEY, 2)
                .with(QuotaEntity.ofClient(Match.IGNORED, Match.DEFAULT), KEY, 3);

        assertThat(quotas.limit(KEY, "ann", "app"), is(Optional.of(new Limit(3, false, true))));
        assertThat(quotas.limit(KEY, "bob", "app"), is(Optional.of(new Limit(1, true, false))));
        assertThat(quotas.limit(KEY, "ann", "other"), is(Optional.of(new Limit(2, true, true))));
    }

    @Test
    void anAddressHasItsOwnQuotaOrTheDefault() {
        QuotaKey rate = QuotaKey.CONNECTION_CREATION_RATE;
        QuotaTable quotas = QuotaTable.empty()
                .with(QuotaEntity.ofAddress(Match.named("10.0.0.1")), rate, 5)
                .with(QuotaEntity.ofAddress(Match.DEFAULT), rate, 1);

        assertThat(quotas.limit(rate, "10.0.0.1"), is(Optional.of(5.0)));
        assertThat(quotas.limit(rate, "10.0.0.2"), is(Optional.of(1.0)));
    }
}
