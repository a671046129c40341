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

/** The exchanges of this node with members: brings their reports and answers, and takes questions. Thread-safe. */
final class MemberExchanges {
    private static final long ANSWER_MS = 3_000;
    private static final int MAX_QUESTIONS = 100;

    private final Clock clock;
    private final MemberRegistry registry;
    private final Map<MemberRegistry.Name, Line> lines = new ConcurrentHashMap<>();
    private final AtomicLong lastQuestion = new AtomicLong();

    /** Questions for a member, and those that it has yet to answer. */
    private record Line(BlockingQueue<StreamsQuestion> questions, Map<Long, CompletableFuture<StreamsAnswer>> open) {
        Line() {
            this(new ArrayBlockingQueue<>(MAX_QUESTIONS), new ConcurrentHashMap<>());
        }
    }

    MemberExchanges(int node, Clock clock) {
        this.clock = clock;
        this.registry = new MemberRegistry(node);
    }

    private Line line(String application, String member) {
        return lines.computeIfAbsent(new MemberRegistry.Name(application, member), _ -> new Line());
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }

    /** Takes a report, and waits for questions. */
    StreamsQuestions exchange(String application, String member, StreamsReport report, int waitMs)
            throws InterruptedException {
        // the registry keeps no rows
        StreamsReport figures = new StreamsReport(
                report.tasks(),
                report.ownTasks(),
                report.steps(),
                report.arrows(),
                report.taskFigures(),
                report.leftOut(),
                List.of());
        synchronized (registry) {
            if (!registry.report(application, member, figures, nowMs())) {
                throw new ProblemException(
                        Fault.OVERLOADED,
                        "This node shows " + MemberRegistry.MAX_MEMBERS
                                + " members of stream-processing applications, and no more.");
            }
            if (lines.size() > registry.size()) {
                lines.keySet().retainAll(registry.names());
            }
        }
        Line line = line(application, member);
        for (StreamsAnswer answer : report.answers()) {
            CompletableFuture<StreamsAnswer> open = line.open().remove(answer.id());
            if (open != null) {
                open.complete(answer);
            }
        }
        List<StreamsQuestion> questions = new ArrayList<>();
        StreamsQuestion first = line.questions().poll(waitMs, TimeUnit.MILLISECONDS);
        if (first != null) {
            questions.add(first);
            line.questions().drainTo(questions);
        }
        return new StreamsQuestions(questions);
    }

    /** The members of an application, or of all if the name is empty. */
    List<SeenMember> members(String application) {
        synchronized (registry) {
            return registry.members(application, nowMs());
        }
    }

    /** Asks all members of an application. The answers of those that are silent fail. */
    List<CompletableFuture<StreamsAnswer>> ask(String application, StreamsQuestion question) {
        return members(application).stream()
                .map(member -> ask(line(application, member.member()), question))
                .toList();
    }

    private CompletableFuture<StreamsAnswer> ask(Line line, StreamsQuestion question) {
        long id = lastQuestion.incrementAndGet();
        CompletableFuture<StreamsAnswer> answer = new CompletableFuture<>();
        line.open().put(id, answer);
        boolean isAsked = line.questions()
                .offer(new StreamsQuestion(
                        id, question.table(), question.key(), question.format(), question.after(), question.limit()));
        if (!isAsked) {
            answer.cancel(false);
        }
        return answer.orTimeout(ANSWER_MS, TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> line.open().remove(id));
    }
}
