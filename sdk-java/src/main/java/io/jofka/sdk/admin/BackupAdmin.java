package io.jofka.sdk.admin;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupList;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.BackupTransfer;
import io.jofka.api.model.BackupTransferSpec;
import io.jofka.api.model.RestoreReport;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Backups in the cluster's store and in folders of clients. See {@link Admin} for what all calls have in common. */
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

    /** What the newest backup up to a time has, as far as the user may describe it. */
    public BackupContent content(BackupChoice backup) {
        return calls.get(
                BackupContent.class,
                "/backups/content" + query("url", backup.url(), "generation", backup.generation(), "at", backup.at()));
    }

    /** Deletes the backup of exactly the time {@code at}, or all {@code before} a time, and returns them. It waits up to a day. */
    public List<BackupInfo> delete(@Nullable String at, @Nullable String before, boolean dryRun) {
        return calls.sendLongRunning(
                        BackupList.class,
                        "DELETE",
                        "/backups" + query("at", at, "before", before, "dryRun", String.valueOf(dryRun)),
                        null)
                .items();
    }

    /** Leaves out the names whose value is null. */
    private static String query(@Nullable String... namesAndValues) {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            String value = namesAndValues[i + 1];
            if (value != null) {
                query.add(namesAndValues[i] + "=" + HttpRequest.encoded(value));
            }
        }
        return query.toString();
    }

    /** Begins a backup into a folder of this client, or a restore from one. Answer its calls until it has a result. */
    public BackupTransfer startTransfer(BackupTransferSpec spec, boolean dryRun) {
        return transfer(HttpRequest.of("POST", AdminRequests.address("/backups/transfers?dryRun=" + dryRun))
                .json(spec));
    }

    /**
     * Answers a call, and waits a few seconds for the next one. The transfer ends after 20 seconds without a request.
     *
     * @param call 0 for none
     */
    public BackupTransfer continueTransfer(String id, int call, byte[] answer) {
        return transfer(HttpRequest.of(
                        "POST", AdminRequests.address(AdminRequests.path("/backups/transfers/{}?call={}", id, call)))
                .body("application/octet-stream", ByteBuffer.wrap(answer))
                .asRepeatable());
    }

    /** An unknown outcome is the result of the transfer, which no further request changes. */
    private BackupTransfer transfer(HttpRequest request) {
        HttpResponse response =
                calls.nodes().call(request, problem -> problem.code().equals(Fault.OUTCOME_UNKNOWN.name()));
        if (!response.isOk()) {
            throw new ProblemException(response.problem(), true);
        }
        return response.as(BackupTransfer.class);
    }

    /** The bytes that a call wants written. */
    public byte[] transferContent(String id, int call) {
        return calls.nodes()
                .call(HttpRequest.get(AdminRequests.address(
                                AdminRequests.path("/backups/transfers/{}/content?call={}", id, call)))
                        .header("Accept", "application/octet-stream"))
                .body();
    }
}
