package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A schedule for every midnight, with a queue and a topic of its own. It knows how many records each day must and may have. */
public final class DailySchedule {
    private static final String NAME = "cron";
    private static final String PATH = "/queues/cron/schedules/daily";

    private final World world;
    private final Map<LocalDate, Integer> least = new TreeMap<>();
    private final Map<LocalDate, Integer> most = new TreeMap<>();
    private boolean exists;
    private boolean isRunning;

    /** The first day that can have a record, and the last one whose midnight is counted. */
    private LocalDate first = LocalDate.MAX;

    private LocalDate counted = LocalDate.MAX;

    public DailySchedule(World world) {
        this.world = world;
    }

    private LocalDate today() {
        return LocalDate.ofInstant(world.calendar().instant(), ZoneOffset.UTC);
    }

    private void countUntilToday(boolean mustFire, boolean mayFire) {
        for (LocalDate today = today(); counted.isBefore(today); ) {
            counted = counted.plusDays(1);
            least.merge(counted, mustFire ? 1 : 0, Integer::sum);
            most.merge(counted, mayFire ? 1 : 0, Integer::sum);
        }
    }

    /** Creates the schedule if there is none. A midnight during the request may fire or not. */
    public void set(boolean runs) {
        if (!exists) {
            world.api()
                    .change(Request.post(
                            "/topics", Map.of("name", NAME, "partitions", 1, "configs", Map.of("retention.ms", "-1"))))
                    .expectOnce(true, "topic-already-exists");
            world.api()
                    .change(Request.put("/queues/" + NAME, Map.of("topics", List.of(NAME))))
                    .orFail();
            counted = today();
            first = counted.plusDays(1);
            exists = true;
        }
        countUntilToday(isRunning, isRunning);
        world.api()
                .change(Request.put(PATH, Map.of("cron", "@daily", "paused", !runs)))
                .orFail();
        countUntilToday(false, true);
        isRunning = runs;
    }

    /** Repeats the last three days, also those of a pause. */
    public void rewind() {
        set(true);
        check();
        LocalDate from = today().minusDays(2);
        Response response =
                world.api().change(Request.patch(PATH, Map.of("rewindTo", from.minusDays(1) + "T12:00:00Z")));
        response.orFail();
        from.datesUntil(from.plusDays(4)).filter(day -> !day.isBefore(first)).forEach(day -> {
            least.merge(
                    day,
                    day.isAfter(first) && day.isBefore(from.plusDays(3)) && !day.isAfter(counted) ? 1 : 0,
                    Integer::sum);
            most.merge(day, response.wasRepeated() ? 1_000 : 1, Integer::sum);
        });
    }

    /** Loses the topic two days after a backup. The restore must produce the records of those days again. */
    public void restore(Runnable backUpAndPassTwoDays) {
        set(true);
        backUpAndPassTwoDays.run();
        check();
        world.site().settle();
        world.api().change(Request.delete("/topics/" + NAME)).expectOnce(true, "unknown-topic-or-partition");
        Map<String, Object> backup =
                Map.of("at", world.model().backups().getLast().time().toString());
        world.api()
                .change(Request.post("/backups/restore", Map.of("backup", backup, "topics", List.of(NAME))))
                .orFail();
    }

    /** Waits until a running schedule has caught up. */
    public void check() {
        Map<LocalDate, Integer> stored = new TreeMap<>();
        world.site().repeatUntil(() -> "the schedule has produced " + stored + " instead of " + least, () -> {
            if (!exists) {
                return true;
            }
            stored.clear();
            String next = world.api()
                    .get("/queues/cron/schedules")
                    .at("/items/0/nextTime")
                    .asText("9999");
            var _ = RestReads.pages(
                    world,
                    "/topics/cron/records?maxRecords=1000",
                    Optional.empty(),
                    page -> page.path("records")
                            .forEach(record -> stored.merge(
                                    LocalDate.ofEpochDay(
                                            record.at("/headers/1/value").asLong() / 86_400_000),
                                    1,
                                    Integer::sum)));
            countUntilToday(isRunning, isRunning);
            stored.forEach((day, count) -> Rule.ONCE.check(
                    count <= most.getOrDefault(day, 0), () -> "the schedule has " + count + " records for " + day));
            return !isRunning
                    || (next.compareTo(today().plusDays(1).toString()) > 0
                            && least.entrySet().stream()
                                    .allMatch(day -> stored.getOrDefault(day.getKey(), 0) >= day.getValue()));
        });
    }

    public void delete() {
        if (exists) {
            world.api().change(Request.delete("/queues/" + NAME)).expectOnce(true, "unknown-queue");
            world.api().change(Request.delete("/topics/" + NAME)).expectOnce(true, "unknown-topic-or-partition");
        }
        exists = false;
        isRunning = false;
        least.clear();
        most.clear();
    }
}
