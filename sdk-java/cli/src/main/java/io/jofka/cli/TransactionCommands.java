package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.TopicPartitions;
import io.jofka.api.model.Transaction;
import io.jofka.sdk.admin.TransactionAdmin;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "transaction",
        aliases = "transactions",
        addMethodSubcommands = false,
        description = "Show transactions of producers, and abort those of producers that are gone.")
final class TransactionCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private TransactionAdmin transactions() {
        return main.admin().transactions();
    }

    @Command(description = "List transactional ids and their newest transactions.")
    void list(
            @Option(
                            names = "--open-for",
                            paramLabel = "SECONDS",
                            converter = Seconds.class,
                            description = "Only transactions that have been open for at least this long.")
                    @Nullable
                    Duration seconds) {
        main.out()
                .list(
                        seconds == null ? transactions().list() : transactions().openSince(seconds),
                        text("TRANSACTION", Transaction::transaction),
                        text("STATE", Transaction::state),
                        text("STARTED", Transaction::startedAt),
                        text("TIMES OUT", Transaction::timesOutAt),
                        number("PRODUCER", Transaction::producerId),
                        number("EPOCH", Transaction::producerEpoch),
                        number("COORDINATOR", Transaction::coordinator));
    }

    @Command(description = "Show the newest transaction of a transactional id, with its partitions and groups.")
    void describe(@Parameters(paramLabel = "ID") String id) {
        show(transactions().get(id));
    }

    private void show(Transaction transaction) {
        main.out().details(transaction);
        List<TopicPartitions> partitions = transaction.partitions();
        if (partitions != null && !partitions.isEmpty() && !main.out().json()) {
            main.out().line("");
            main.out()
                    .list(
                            partitions,
                            text("TOPIC", TopicPartitions::topic),
                            text("PARTITIONS", TopicPartitions::partitions));
        }
    }

    @Command(description = "Abort the open transaction of a producer that is gone.")
    void abort(
            @Parameters(paramLabel = "ID") String id,
            @Option(names = "--dry-run", description = "Only show the transaction.") boolean dryRun) {
        show(dryRun ? transactions().planAbort(id) : transactions().abort(id));
    }
}
