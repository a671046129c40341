package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.DeadRecords;
import io.jofka.api.model.JobStatus;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushAttempt;
import io.jofka.api.model.PushAttemptList;
import io.jofka.api.model.PushSpec;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueuePage;
import io.jofka.api.model.QueueRecord;
import io.jofka.api.model.QueueRecordPage;
import io.jofka.api.model.QueueReset;
import io.jofka.api.model.QueueSpec;
import io.jofka.api.model.RecordAddress;
import io.jofka.api.model.RecordCount;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.ScheduleList;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queues, their dead records and their webhooks. See {@link Admin} for what all calls have in common. */
public final class QueueAdmin {
    private static final String QUEUE = "/queues/{}";
    private static final int PAGE = 1_000;

    private final AdminRequests calls;

    QueueAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all queues, sorted by name. */
    public List<QueueInfo> list() {
        return calls.getAllPages(QueuePage.class, "/queues", QueuePage::items, QueuePage::nextPageToken);
    }

    public QueueInfo get(String queue) {
        return calls.get(QueueInfo.class, path(QUEUE, queue));
    }

    /** Creates a queue of these topics with the default configuration, or sets the topics of an existing one. */
    public QueueInfo set(String queue, String... topics) {
        return set(queue, new QueueSpec(List.of(topics), null));
    }

    /** Creates or changes a queue. */
    public QueueInfo set(String queue, QueueSpec spec) {
        return calls.sendIdempotent(QueueInfo.class, "PUT", path(QUEUE, queue), spec);
    }

    /** Like {@link #set(String, QueueSpec)}, but also removes topics that have unfinished or dead jobs. */
    public QueueInfo forceSet(String queue, QueueSpec spec) {
        return calls.sendIdempotent(QueueInfo.class, "PUT", path(QUEUE + "?force=true", queue), spec);
    }

    /** Deletes a queue with its configuration and push. Its topics stay. */
    public void delete(String queue) {
        calls.change("DELETE", path(QUEUE, queue), null);
    }

    /**
     * Returns records without locking them.
     *
     * @param state {@code ready}, {@code locked}, {@code delayed}, {@code dying} or {@code dead}
     */
    public List<QueueRecord> peek(String queue, String state, int max) {
        return peek(queue, state, null, max);
    }

    /**
     * @param state null for the ready records, or with a key for those in all states
     * @param key null for all
     */
    public List<QueueRecord> peek(String queue, @Nullable String state, @Nullable String key, int max) {
        return peek(queue, state, key, null, max);
    }

    /** @param reason a text in the reason of the last failure. Without a state and a key, it selects dead records */
    public List<QueueRecord> peek(
            String queue, @Nullable String state, @Nullable String key, @Nullable String reason, int max) {
        List<QueueRecord> records = new ArrayList<>();
        String token = null;
        do {
            String address =
                    path("/queues/{}/records?longs=number&limit={}", queue, Math.min(PAGE, max - records.size()))
                            + (state == null ? "" : path("&state={}", state))
                            + (key == null ? "" : path("&key={}", key))
                            + (reason == null ? "" : path("&reason={}", reason));
            QueueRecordPage page =
                    calls.get(QueueRecordPage.class, token == null ? address : address + path("&pageToken={}", token));
            records.addAll(page.records());
            token = page.nextPageToken();
        } while (token != null && records.size() < max);
        return records;
    }

    /** Requeues the selected jobs, or runs them now, and returns their number. */
    public long redrive(String queue, DeadRecords records) {
        return change("/queues/{}/redrive", queue, records);
    }

    /** Returns how many records {@link #redrive} would affect. */
    public long planRedrive(String queue, DeadRecords records) {
        return change("/queues/{}/redrive?dryRun=true", queue, records);
    }

    /** Like {@link #redrive}, and also says whether records of the selected period were deleted. */
    public RecordCount replay(String queue, DeadRecords records, boolean dryRun) {
        return calls.change(RecordCount.class, "POST", path("/queues/{}/redrive?dryRun={}", queue, dryRun), records);
    }

    /** Cancels or purges the selected jobs, and returns their number. */
    public long discard(String queue, DeadRecords records) {
        return change("/queues/{}/discard", queue, records);
    }

    private long change(String path, String queue, DeadRecords records) {
        return calls.change(RecordCount.class, "POST", path(path, queue), records)
                .records();
    }

    /** Continues at other offsets. The queue must have no share consumers and no locked records. */
    public QueueInfo reset(String queue, QueueReset reset) {
        return calls.change(QueueInfo.class, "POST", path("/queues/{}/reset", queue), reset);
    }

    /** Posts the records to a webhook. Only this result has a new secret. */
    public Push setPush(String queue, PushSpec push) {
        return calls.change(Push.class, "PUT", path("/queues/{}/push", queue), push);
    }

    public void deletePush(String queue) {
        calls.change("DELETE", path("/queues/{}/push", queue), null);
    }

    /** Like {@link #discard}, and also counts the selected records that workers have. */
    public RecordCount cancel(String queue, DeadRecords records) {
        return calls.change(RecordCount.class, "POST", path("/queues/{}/discard", queue), records);
    }

    /** Returns how many jobs {@link #discard} would affect, and whether it would cancel or purge them. */
    public RecordCount planCancel(String queue, DeadRecords records) {
        return calls.change(RecordCount.class, "POST", path("/queues/{}/discard?dryRun=true", queue), records);
    }

    public JobStatus job(String queue, RecordAddress record) {
        return calls.get(
                JobStatus.class,
                path("/queues/{}/jobs/{}/{}/{}", queue, record.topic(), record.partition(), record.offset()));
    }

    /** Returns the recent requests to the webhook, newest first. */
    public List<PushAttempt> pushAttempts(String queue) {
        return calls.get(PushAttemptList.class, path("/queues/{}/push/attempts", queue))
                .items();
    }

    /** Posts a signed test message to the webhook. */
    public PushAttempt testPush(String queue) {
        return calls.change(PushAttempt.class, "POST", path("/queues/{}/push/test", queue), null);
    }

    public List<ScheduleInfo> schedules(String queue) {
        List<ScheduleInfo> all = new ArrayList<>();
        String token = null;
        do {
            ScheduleList page = calls.get(
                    ScheduleList.class,
                    path("/queues/{}/schedules", queue) + (token == null ? "" : path("?pageToken={}", token)));
            all.addAll(page.items());
            token = page.nextPageToken();
        } while (token != null);
        return all;
    }

    /** Creates or replaces a schedule. */
    public ScheduleInfo setSchedule(String queue, String name, ScheduleSpec spec) {
        return calls.sendIdempotent(ScheduleInfo.class, "PUT", path("/queues/{}/schedules/{}", queue, name), spec);
    }

    /** Pauses, resumes or rewinds a schedule. */
    public ScheduleInfo updateSchedule(String queue, String name, SchedulePatch patch) {
        return calls.change(ScheduleInfo.class, "PATCH", path("/queues/{}/schedules/{}", queue, name), patch);
    }

    public void deleteSchedule(String queue, String name) {
        calls.change("DELETE", path("/queues/{}/schedules/{}", queue, name), null);
    }
}
