package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.MemoryBudget.Account;
import io.jofka.node.common.MemoryBudget.Part;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemoryBudgetTest {
    private final MemoryBudget budget = new MemoryBudget(1_000_000);

    private long fill(Part part) {
        Account account = budget.account(part);
        long before = account.used();
        account.add(Math.max(0, account.available()));
        assertThat(account.tryReserve(1), is(false));
        return account.used() - before;
    }

    @ParameterizedTest
    @EnumSource(Part.class)
    void allPartsAtTheirLimitsFitIntoTheTotalAndEachGetsSomething(Part first) {
        for (Part cache : List.of(Part.SCHEMA_CACHE, Part.REMOTE_CACHE, Part.INDEX_CACHE)) {
            Account account = budget.account(cache);
            account.onPressure(() -> account.add(Math.min(0, account.available())));
        }
        assertThat(fill(first), greaterThanOrEqualTo(20_000L));
        for (Part part : EnumSet.complementOf(EnumSet.of(first))) {
            assertThat(part.name(), fill(part), greaterThanOrEqualTo(10_000L));
        }
        assertThat(
                Arrays.stream(Part.values())
                        .mapToLong(part -> budget.account(part).used())
                        .sum(),
                is(740_000L));
    }

    @Test
    void whatOnePartReleasesIsAvailableToTheOthers() {
        assertThat(fill(Part.QUEUES), is(290_000L));
        assertThat(fill(Part.IDEMPOTENCY_KEYS), is(20_000L));
        assertThat(fill(Part.REST_REQUESTS), is(260_000L));
        assertThat(budget.account(Part.REST_REQUESTS).tryReserveSmall(20_001), is(false));
        assertThat(budget.account(Part.REST_REQUESTS).tryReserveSmall(20_000), is(true));
        budget.account(Part.QUEUES).release(290_000);
        assertThat(fill(Part.REST_REQUESTS), is(240_000L));
    }

    @Test
    void aboveTheCeilingPartsGetOnlyTheirGuaranteedShares() {
        MemoryBudget small = new MemoryBudget(1_000_000, 400_000);
        small.account(Part.QUEUES).add(290_000);
        assertThat(small.account(Part.COMPACTION).available(), is(110_000L));
        assertThat(small.account(Part.REST_REQUESTS).available(), is(140_000L));
    }
}
