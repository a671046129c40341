package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;

import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.live.QuietNode;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.rest.MemoryTransactions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuditedTransactionsTest {
    private static final ChangeAuthor ANN = new ChangeAuthor(Caller.of(Login.ANONYMOUS, "10.0.0.1"), "rest");

    private final List<ClientChange> changes = new ArrayList<>();
    private final ClusterTransactions transactions =
            new AuditedTransactions(new MemoryTransactions(new QuietNode(List.of(), 1)), changes::add);

    @Test
    void onlyWhatEndsATransactionOfSomeoneElseIsReported() {
        ANN.call(() -> transactions.ask(new Describe("billing"), 1));
        ANN.call(() -> transactions.ask(new Abort("billing", true), 1));
        assertThat(changes, empty());
        ANN.call(() -> transactions.ask(new Abort("billing", false), 1));
        assertThat(
                changes,
                contains(new ClientChange(
                        ANN, "abortTransaction", "transactional id billing", "", "TRANSACTIONAL_ID_NOT_FOUND")));
    }

    @Test
    void nodesAreNoClients() {
        transactions.ask(new Abort("billing", false), 1).join();
        assertThat(changes, empty());
    }
}
