package io.jofka.node.groups.rest.member;

import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.Timeouts;
import io.jofka.node.records.read.Position;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Waits for records or for another event, whichever comes first. The only way to end a fetch is to interrupt its
 * thread. That must not be the thread that answers the client, because an interrupt closes the connection it writes to.
 * Thread-safe; blocks.
 */
record InterruptibleFetch(FetchService log) {
    /**
     * Returns when there are records to read, {@code other} completes, the time is up or the calling thread is
     * interrupted.
     */
    void await(List<Position> positions, Isolation isolation, CompletableFuture<?> other, int waitMs) {
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        Thread fetch = Thread.ofVirtual().name("rest-member-wait").unstarted(() -> {
            awaitRecords(positions, isolation, waitMs);
            fetched.complete(null);
        });
        if (!positions.isEmpty()) {
            fetch.start();
        }
        try {
            Timeouts.await(CompletableFuture.anyOf(fetched, other), TimeUnit.MILLISECONDS.toNanos(waitMs));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            fetch.interrupt();
        }
    }

    private void awaitRecords(List<Position> positions, Isolation isolation, int waitMs) {
        List<FetchPosition> requested = positions.stream()
                .map(position -> new FetchPosition(position.partition(), position.next(), 1))
                .toList();
        for (FetchOutcome outcome : log.fetch(new FetchRequest(requested, 1, 1, waitMs, isolation))) {
            if (outcome instanceof FetchOutcome.Data data) {
                data.slice().close();
            }
        }
    }
}
