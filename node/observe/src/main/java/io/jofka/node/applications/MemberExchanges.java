package io.jofka.node.applications;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsQuestion;
import io.jofka.api.model.StreamsQuestions;
import io.jofka.api.model.StreamsReport;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Serves the long polls in which members send reports and query results, and receive new queries. Thread-safe. */
final class MemberExchanges {
    private static final long RESPONSE_MS = 3_000;
    private static final int MAX_QUESTIONS = 100;

    private final Clock clock;
    private final MemberRegistry registry;
    private final Map<MemberRegistry.Name, Mailbox> mailboxes = new ConcurrentHashMap<>();
    private final AtomicLong lastQuestion = new AtomicLong();

    /** Questions for a member, and those that it has yet to answer. */
    private record Mailbox(BlockingQueue<StreamsQuestion> questions, Map<Long, CompletableFuture<StreamsAnswer>> open) {
        Mailbox() {
            this(new ArrayBlockingQueue<>(MAX_QUESTIONS), new ConcurrentHashMap<>());
        }
    }

    MemberExchanges(int node, Clock clock) {
        this.clock = clock;
        this.registry = new MemberRegistry(node);
    }

    private Mailbox mailboxOf(String application, String member) {
        return mailboxes.computeIfAbsent(new MemberRegistry.Name(application, member), _ -> new Mailbox());
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }

    /** Takes a report, and waits for questions. */
    StreamsQuestions exchange(String application, String member, StreamsReport report, int waitMs)
            throws InterruptedException {
        // the registry keeps no rows
        StreamsReport stats = new StreamsReport(
                report.tasks(),
                report.ownTasks(),
                report.steps(),
                report.arrows(),
                report.taskFigures(),
                report.leftOut(),
                List.of());
        synchronized (registry) {
            if (!registry.report(application, member, stats, nowMs())) {
                throw new ProblemException(
                        Fault.OVERLOADED,
                        "This node shows " + MemberRegistry.MAX_MEMBERS
                                + " members of stream-processing applications, and no more.");
            }
            if (mailboxes.size() > registry.size()) {
                mailboxes.keySet().retainAll(registry.names());
            }
        }
        Mailbox mailbox = mailboxOf(application, member);
        for (StreamsAnswer response : report.answers()) {
            CompletableFuture<StreamsAnswer> open = mailbox.open().remove(response.id());
            if (open != null) {
                open.complete(response);
            }
        }
        List<StreamsQuestion> questions = new ArrayList<>();
        StreamsQuestion first = mailbox.questions().poll(waitMs, TimeUnit.MILLISECONDS);
        if (first != null) {
            questions.add(first);
            mailbox.questions().drainTo(questions);
        }
        return new StreamsQuestions(questions);
    }

    /** The members of an application, or of all if the name is empty. */
    List<MemberSnapshot> members(String application) {
        synchronized (registry) {
            return registry.members(application, nowMs());
        }
    }

    /** Asks all members of an application. The answers of those that are silent fail. */
    List<CompletableFuture<StreamsAnswer>> ask(String application, StreamsQuestion question) {
        return members(application).stream()
                .map(member -> ask(mailboxOf(application, member.member()), question))
                .toList();
    }

    private CompletableFuture<StreamsAnswer> ask(Mailbox mailbox, StreamsQuestion question) {
        long id = lastQuestion.incrementAndGet();
        CompletableFuture<StreamsAnswer> response = new CompletableFuture<>();
        mailbox.open().put(id, response);
        boolean isAsked = mailbox.questions()
                .offer(new StreamsQuestion(
                        id, question.table(), question.key(), question.format(), question.after(), question.limit()));
        if (!isAsked) {
            response.cancel(false);
        }
        return response.orTimeout(RESPONSE_MS, TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> mailbox.open().remove(id));
    }
}
