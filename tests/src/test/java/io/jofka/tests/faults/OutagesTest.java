package io.jofka.tests.faults;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.history.Pace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
    @ParameterizedTest
    @CsvSource({"0,8,8", "0,15,10", "12,18,0", "5,55,20", "45,90,40", "60,70,10"})
    void onlyTheTimeBetweenOutagesCounts(long from, long to, long unexcused) {
        Outages outages = new Outages();
        outages.add(10, 20);
        outages.add(40, 50);
        assertThat(outages.unexcused(new Pace.Stretch("client", from, to)).toNanos(), is(unexcused));
    }
}
