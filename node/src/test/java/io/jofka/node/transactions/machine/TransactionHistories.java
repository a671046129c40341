package io.jofka.node.transactions.machine;

import io.jofka.node.common.Outcome;
import java.util.ArrayList;
import java.util.List;

/** All that the machine answers in the cells of its table and in its simulation, and how it describes itself on the way. */
public final class TransactionHistories {
    private TransactionHistories() {}

    public static List<Outcome<?>> outcomes(int seeds) {
        List<Transactions> coordinators = new ArrayList<>(TransactionTableTest.coordinators());
        for (long seed = 1; seed <= seeds; seed++) {
            coordinators.add(TransactionMachineSim.coordinator(seed));
        }
        return coordinators.stream().flatMap(one -> one.outcomes().stream()).toList();
    }
}
