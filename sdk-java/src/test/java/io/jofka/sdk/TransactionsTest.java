package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TransactionsTest {
    private final SimulatedTransactions node = new SimulatedTransactions();
    private final JofkaClient client = new JofkaClient(ClientConfig.of("http://n"), node);
    private final Transactions<String, String> transactions = client.transactions("t");
    private final AtomicInteger attempts = new AtomicInteger();

    @AfterEach
    void close() {
        transactions.close();
        client.close();
    }

    private boolean run(String... values) {
        return transactions.run(transaction -> {
            attempts.incrementAndGet();
            for (String value : values) {
                transaction.send("topic", value);
            }
        });
    }

    @Test
    void transactionsFollowEachOther() {
        run("1", "2");
        Transaction<String, String> aborted = transactions.begin();
        aborted.send("topic", "aborted");
        aborted.abort();
        run("3");
        assertThat(node.committed(), contains("1", "2", "3"));
    }

    @Test
    void theCallsOfSeveralThreadsWaitForEachOther() throws Exception {
        List<String> values =
                IntStream.range(0, 200).mapToObj(Integer::toString).toList();
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<Boolean> result : threads.invokeAll(values.stream()
                    .<Callable<Boolean>>map(value -> () -> run(value))
                    .toList())) {
                assertThat(result.get(), is(true));
            }
        } finally {
            threads.shutdown();
        }
        assertThat(node.committed(), containsInAnyOrder(values.toArray()));
    }

    @Test
    void theCallAfterAnOutageFinishesTheAbortAndGoesOn() {
        ClientConfig impatient = ClientConfig.of("http://n").timeout(Duration.ofMillis(1));
        try (JofkaClient other = new JofkaClient(impatient, node);
                Transactions<String, String> own = other.transactions(
                        "t", new ProducerConfig().deliveryTimeout(Duration.ofMillis(1)), Serde.text(), Serde.text())) {
            assertThrows(
                    UnreachableException.class,
                    () -> own.run(transaction -> {
                        transaction.send("topic", "lost");
                        node.isAway = true;
                    }));
            assertThrows(UnreachableException.class, () -> own.run(transaction -> attempts.incrementAndGet()));
            node.isAway = false;

            assertThat(own.run(transaction -> {}), is(true));
        }
        assertThat(attempts.get(), is(0));
        assertThat(node.committed(), empty());
    }

    @Test
    void anIdThatHasExpiredIsTakenAgain() {
        run("1");
        node.expire();
        assertThat(run("2"), is(true));
        assertThat(node.committed(), contains("1", "2"));
    }

    @Test
    void theWorkIsRepeatedAfterAFaultThatOnlyEndsTheTransaction() {
        node.produceFaults.add(Fault.TRANSACTION_ABORTABLE);
        assertThat(run("1"), is(true));
        assertThat(node.committed(), contains("1"));
        assertThat(attempts.get(), is(2));
    }

    @Test
    void aTransactionThatTimedOutIsRepeated() {
        assertThat(
                transactions.run(transaction -> {
                    if (attempts.incrementAndGet() == 1) {
                        node.abort();
                    }
                    transaction.send("topic", "1");
                }),
                is(true));
        assertThat(node.committed(), contains("1"));
    }

    @Test
    void aCommitWithoutAResponseIsNotDoneTwice() {
        node.lostCommits.set(1);
        assertThat(run("1"), is(true));
        assertThat(run("2"), is(true));
        assertThat(node.committed(), contains("1", "2"));
        assertThat(attempts.get(), is(2));
    }

    @Test
    void aFaultOfARecordEndsTheWork() {
        node.produceFaults.add(Fault.INVALID_RECORD);
        ProblemException rejected = assertThrows(ProblemException.class, () -> run("1"));
        assertThat(rejected.is(Fault.INVALID_RECORD), is(true));
        assertThat(node.committed(), empty());
        run("2");
        assertThat(node.committed(), contains("2"));
    }

    @Test
    void workThatAbortsItsTransactionIsNotCommitted() {
        assertThat(
                transactions.run(transaction -> {
                    transaction.send("topic", "1");
                    transaction.abort();
                }),
                is(false));
        assertThrows(
                JofkaException.class,
                () -> transactions.run(transaction -> {
                    transaction.abort();
                    throw new UnreachableException("the work fails", null);
                }));
        assertThat(node.committed(), empty());
    }

    @Test
    void onlyTheNewestOwnerContinues() {
        try (Transactions<String, String> successor = client.transactions("t")) {
            successor.run(transaction -> transaction.send("topic", "new"));
            JofkaException fenced = assertThrows(JofkaException.class, () -> run("old"));
            assertThat(((ProblemException) fenced).is(Fault.FENCED_TRANSACTIONAL_ID), is(true));
        }
        assertThat(node.committed(), contains("new"));
    }

    @Test
    void whoCommitsKnowsWhereTheRecordIs() {
        List<Long> offsets = new ArrayList<>();
        Transaction<String, String> transaction = transactions.begin();
        transaction.send(
                new ProducerRecord<>("topic", null, "1"),
                (stored, why) -> offsets.add(stored == null ? -1 : stored.offset()));
        transaction.commit();
        assertThat(offsets, contains(0L));
    }

    @Test
    void aTransactionBeginsWhenThePreviousOneHasEnded() {
        Transaction<String, String> open = transactions.begin();
        assertThrows(IllegalStateException.class, transactions::begin);
        open.commit();
        assertThrows(IllegalStateException.class, () -> open.send("topic", "late"));
        assertThrows(IllegalStateException.class, open::commit);
        open.abort();
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void sneak(Throwable checked) throws E {
        throw (E) checked;
    }

    @Test
    void aCheckedExceptionOfAnotherLanguageAbortsTheTransaction() {
        assertThrows(IOException.class, () -> transactions.run(transaction -> sneak(new IOException())));
        assertThat(run("1"), is(true));
    }

    @Test
    void aConfirmedAbortIsNoUnknownOutcomeAndDoesNotEndALoop() {
        java.util.function.Consumer<Transaction<String, String>> work = transaction -> {
            throw new UnknownOutcomeException("A send got no response.", null);
        };
        try (var brief = client.transactions(
                        "t", new ProducerConfig().deliveryTimeout(Duration.ofMillis(1)), Serde.text(), Serde.text());
                var consumer = client.consumer(new ConsumerConfig("g").autoCommit(false), Serde.text(), Serde.text())) {
            assertThat(assertThrows(JofkaException.class, () -> brief.run(work)).isOutcomeUnknown(), is(false));
            assertThat(brief.run(consumer, work), is(false));
        }
    }
}
