package io.jofka.node.transactions.rest;

import io.jofka.api.model.TopicPartitions;
import io.jofka.api.model.Transaction;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.rest.GroupViews;
import io.jofka.node.rest.ApiNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.data.exchange.TransactionCursor;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionResponse.Description;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Converts transactions to their API representation. Thread-safe. */
record TransactionViews(ClusterTransactions transactions, MetadataImages images) {
    /** Without partitions and groups. */
    Transaction summary(Head head) {
        return transaction(head, null, null);
    }

    /** Partitions and groups that the caller may not see are left out. */
    Transaction transaction(Description found) {
        CallerAccess access = CallerAccess.current();
        List<TopicPartitions> partitions = new ArrayList<>();
        PartitionNames.of(images.current(), found.partitions()).forEach((topic, numbers) -> {
            if (GroupViews.isVisible(topic)) {
                partitions.add(new TopicPartitions(topic, numbers));
            }
        });
        return transaction(
                found.head(),
                partitions,
                found.groups().stream()
                        .filter(group -> access.isVisible(AclOperation.DESCRIBE, ResourceType.GROUP, group))
                        .sorted()
                        .toList());
    }

    private Transaction transaction(
            Head head, @Nullable List<TopicPartitions> partitions, @Nullable List<String> groups) {
        OptionalInt coordinator = transactions.coordinator(head.transactionalId());
        boolean open = head.state().isOpen();
        return new Transaction(
                head.transactionalId(),
                ApiNames.of(head.state()),
                head.owner().id(),
                head.owner().epoch(),
                coordinator.isPresent() ? coordinator.getAsInt() : null,
                head.timeoutMs(),
                open ? time(head.startedMs()) : null,
                open ? time(head.startedMs() + head.timeoutMs()) : null,
                partitions,
                groups,
                null);
    }

    /** The response to the owner of a transactional id, with the cursor for its next request. */
    static Transaction ownerView(String state, TransactionCursor cursor) {
        return new Transaction(
                cursor.transactionalId(),
                state,
                cursor.producerId(),
                cursor.epoch(),
                null,
                null,
                null,
                null,
                null,
                null,
                cursor.encode());
    }

    private static String time(long ms) {
        return Instant.ofEpochMilli(ms).toString();
    }
}
