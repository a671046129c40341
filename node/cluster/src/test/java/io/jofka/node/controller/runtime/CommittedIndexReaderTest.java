package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CommittedIndexReaderTest {
    private final List<CompletableFuture<Long>> requests = new ArrayList<>();
    private final CommittedIndexReader reader = new CommittedIndexReader(() -> {
        requests.add(new CompletableFuture<>());
        return requests.getLast();
    });

    @Test
    void callerNeverGetsAResponseToAnEarlierRequest() {
        CompletableFuture<Long> first = reader.read();
        CompletableFuture<Long> second = reader.read();
        CompletableFuture<Long> third = reader.read();
        assertThat("one request at a time", requests, hasSize(1));
        requests.getFirst().complete(7L);
        assertThat(first.join(), is(7L));
        assertThat(second.isDone(), is(false));
        requests.get(1).complete(9L);
        assertThat(second.join(), is(9L));
        assertThat(third.join(), is(9L));
        assertThat("callers share requests", requests, hasSize(2));
    }

    @Test
    void failureReachesItsCallersOnly() {
        CompletableFuture<Long> first = reader.read();
        CompletableFuture<Long> second = reader.read();
        requests.getFirst().completeExceptionally(new IllegalStateException("no active controller"));
        assertThat(first.isCompletedExceptionally(), is(true));
        requests.get(1).complete(3L);
        assertThat(second.join(), is(3L));
        CompletableFuture<Long> later = reader.read();
        requests.get(2).complete(4L);
        assertThat(later.join(), is(4L));
    }
}
