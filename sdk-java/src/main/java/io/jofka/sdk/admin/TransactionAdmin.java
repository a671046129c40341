package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.Transaction;
import io.jofka.api.model.TransactionPage;
import java.time.Duration;
import java.util.List;

/** The transactional ids of all producers. See {@link Admin} for what all calls have in common. */
public final class TransactionAdmin {
    private static final String TRANSACTIONS = "/transactions";
    private static final String ABORT = "/transactions/{}/abort";

    private final AdminRequests calls;

    TransactionAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all transactional ids, without partitions and groups. */
    public List<Transaction> list() {
        return list(TRANSACTIONS);
    }

    /** Returns the transactions that have been open for at least this long. */
    public List<Transaction> openSince(Duration least) {
        return list(TRANSACTIONS + "?olderThanMs=" + least.toMillis());
    }

    private List<Transaction> list(String address) {
        return calls.getAllPages(
                TransactionPage.class, address, TransactionPage::items, TransactionPage::nextPageToken);
    }

    public Transaction get(String id) {
        return calls.get(Transaction.class, path("/transactions/{}", id));
    }

    /** Aborts the open transaction of a producer that is gone. If the producer still runs, its transaction fails. */
    public Transaction abort(String id) {
        return calls.sendIdempotent(Transaction.class, "POST", path(ABORT, id), null);
    }

    /** Returns the transaction that {@link #abort} would abort. */
    public Transaction planAbort(String id) {
        return calls.sendIdempotent(Transaction.class, "POST", path(ABORT, id) + "?dryRun=true", null);
    }
}
