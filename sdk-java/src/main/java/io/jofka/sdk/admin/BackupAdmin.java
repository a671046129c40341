package io.jofka.sdk.admin;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupCut;
import io.jofka.api.model.BackupCutSpec;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.BackupList;
import io.jofka.api.model.BackupPin;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.OpenRecordsPage;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.UsedOffsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Backups in the cluster's object store, and cuts for backups by clients. See {@link Admin} for what all calls have in common. */
public final class BackupAdmin {
    private final AdminRequests calls;

    BackupAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    public BackupStatus status() {
        return calls.get(BackupStatus.class, "/backups/status");
    }

    /** @param url null for the cluster's own store */
    public List<BackupInfo> list(@Nullable String url) {
        return calls.get(BackupList.class, url == null ? "/backups" : AdminRequests.path("/backups?url={}", url))
                .items();
    }

    /** Backs up the cluster to its store. Like {@link #verify} and {@link #restore}, it waits up to a day. */
    public BackupInfo create() {
        return calls.postLongRunning(BackupInfo.class, "/backups", null);
    }

    /** Reads everything that a restore would need. */
    public BackupInfo verify(BackupChoice backup) {
        return calls.postLongRunning(BackupInfo.class, "/backups/verify", backup);
    }

    /** Repeat the call if it fails. */
    public RestoreReport restore(BackupRestoreSpec spec) {
        return calls.postLongRunning(RestoreReport.class, "/backups/restore", spec);
    }

    /** Returns what {@link #restore} would do. */
    public RestoreReport planRestore(BackupRestoreSpec spec) {
        return calls.postLongRunning(RestoreReport.class, "/backups/restore?dryRun=true", spec);
    }

    /** Pauses the compaction of the topics for two minutes. */
    public void pin(BackupPin pin) {
        calls.change("POST", "/backups/pins", pin);
    }

    public BackupCut cut(List<String> topics) {
        return calls.sendIdempotent(BackupCut.class, "POST", "/backups/cuts", new BackupCutSpec(topics));
    }

    /** The queue must be paused, and reset to the offsets of the cut. */
    public void restoreOpenRecords(String queue, OpenRecordsPage page) {
        calls.change("POST", AdminRequests.path("/queues/{}/open-records", queue), page);
    }

    /** Sets the schedules of a cut, which continue after their last saved records. Call it after the topic is restored. */
    public void restoreSchedules(String queue, SavedSchedules schedules) {
        calls.change("POST", AdminRequests.path("/queues/{}/saved-schedules", queue), schedules);
    }

    /** Call after the records are restored. */
    public void restoreDetails(BackupDetails details) {
        calls.change("POST", "/backups/details", details);
    }

    /** Returns the number of the restore. */
    public long restoreKeys(BackupKeys keys) {
        return Objects.requireNonNull(calls.sendIdempotent(BackupKeys.class, "POST", "/backups/keys", keys)
                .restore());
    }

    public UsedOffsets usedOffsets() {
        return calls.get(UsedOffsets.class, "/backups/used-offsets");
    }
}
