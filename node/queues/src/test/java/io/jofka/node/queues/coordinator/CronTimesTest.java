package io.jofka.node.queues.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronTimesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        30 2 * * *        | Europe/Berlin       | 2027-03-27T12:00 | 03-28T01:00 03-29T00:30
        0,30 2,3 * * *    | Europe/Berlin       | 2027-03-27T12:00 | 03-28T01:00 03-28T01:30 03-29T00:00
        30 2 * * *        | Europe/Berlin       | 2027-10-30T12:00 | 10-31T00:30 11-01T01:30
        30 * * * *        | Europe/Berlin       | 2027-10-31T00:00 | 10-31T00:30 10-31T01:30 10-31T02:30
        30 * * * *        | Europe/Berlin       | 2027-03-28T00:00 | 03-28T00:30 03-28T01:30
        15 2 * * *        | Australia/Lord_Howe | 2027-10-02T00:00 | 10-02T15:30 10-03T15:15
        0 9 * * MON-FRI   | UTC                 | 2027-01-01T00:00 | 01-01T09:00 01-04T09:00
        0 9 * * 5-7       | UTC                 | 2027-01-01T00:00 | 01-01T09:00 01-02T09:00 01-03T09:00 01-08T09:00
        0 9 * * sun-tue   | UTC                 | 2027-01-01T00:00 | 01-03T09:00 01-04T09:00 01-05T09:00 01-10T09:00
        0 9 * * 0-6       | UTC                 | 2027-01-02T00:00 | 01-02T09:00 01-03T09:00 01-04T09:00
        0 9 * * */2       | UTC                 | 2027-01-01T00:00 | 01-02T09:00 01-03T09:00 01-05T09:00 01-07T09:00
        0 9 * * 1-5/2     | UTC                 | 2027-01-01T00:00 | 01-01T09:00 01-04T09:00 01-06T09:00 01-08T09:00
        0 0 5 * 0         | UTC                 | 2027-01-01T00:00 | 01-03T00:00 01-05T00:00 01-10T00:00
        0 0 */15 * ?      | UTC                 | 2027-01-01T00:00 | 01-16T00:00 01-31T00:00 02-01T00:00
        5-59/30 1 1 */3 * | UTC                 | 2027-01-01T00:00 | 01-01T01:05 01-01T01:35 04-01T01:05
        0 0 L * *         | UTC                 | 2027-02-01T00:00 | 02-28T00:00 03-31T00:00
        0 0 15,L * *      | UTC                 | 2027-02-01T00:00 | 02-15T00:00 02-28T00:00 03-15T00:00
        0 0 L * 1         | UTC                 | 2027-02-20T00:00 | 02-22T00:00 02-28T00:00 03-01T00:00
        0 0 31 * *        | UTC                 | 2027-02-01T00:00 | 03-31T00:00 05-31T00:00
        @weekly           | UTC                 | 2027-01-01T00:00 | 01-03T00:00 01-10T00:00
        """)
    void theDueTimesFollowTheLocalCalendar(String cron, String zone, String after, String dueTimes) {
        CronTimes times = new CronTimes(cron, ZoneId.of(zone));
        long ms = Instant.parse(after + ":00Z").toEpochMilli();
        for (String due : dueTimes.split(" ", -1)) {
            ms = times.applyAsLong(ms);
            assertThat(cron, Instant.ofEpochMilli(ms), is(Instant.parse("2027-" + due + ":00Z")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* * * *",
                "60 * * * *",
                "*/0 * * * *",
                "0 22-2 * * *",
                "0 0 * * 8",
                "0 2 * * ? *",
                "0 0 5L * *",
                "soon"
            })
    void otherTextIsRejected(String cron) {
        assertThrows(IllegalArgumentException.class, () -> new CronTimes(cron, ZoneOffset.UTC));
    }
}
