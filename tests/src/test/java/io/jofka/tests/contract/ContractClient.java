package io.jofka.tests.contract;

import io.jofka.tests.contract.AnswerCheck.Answer;
import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Sends requests, checks every answer, and keeps one example of each fault. */
final class ContractClient implements AutoCloseable {
    /** Longer than any request may ask a node to wait. */
    static final Duration DEADLINE = Duration.ofSeconds(90);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(threads)
            .build();
    private final Map<String, String> faults = new TreeMap<>();
    private final AnswerCheck check;
    private final Values values;
    private final boolean inCluster;

    ContractClient(ContractDocument document, Values values, boolean inCluster) {
        this.check = new AnswerCheck(document);
        this.values = values;
        this.inCluster = inCluster;
    }

    /** Returns the first answer that is not a passing one. */
    Answer send(URI node, Call call) {
        List<Answer> answers = new ArrayList<>();
        Await.until(DEADLINE, () -> call + " is still answered " + answers.getLast(), () -> {
            Answer answer = exchange(node, call);
            answers.add(answer);
            boolean passes = !Unavailability.isCausedBy(call, answer) && Unavailability.passes(answer, inCluster);
            (passes ? check.content(call, answer) : check.fault(call, answer))
                    .ifPresent(fault -> report(call, answer, fault));
            return !passes;
        });
        Answer answer = answers.getLast();
        if (answer.succeeded()) {
            values.learnFrom(call.operation().tag(), answer.json());
            values.keep(answer.type(), answer.body());
        }
        return answer;
    }

    void report(Call call, Answer answer, String fault) {
        faults.putIfAbsent(call.operation().id() + ": " + fault, call + "\n    " + answer);
    }

    private Answer exchange(URI node, Call call) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + call.target()))
                .method(call.operation().method(), HttpRequest.BodyPublishers.ofByteArray(call.body()));
        call.headers().forEach(header -> request.header(header.name(), header.value()));
        try {
            return client.sendAsync(request.build(), BodyHandlers.ofInputStream())
                    .thenApplyAsync(ContractClient::read, threads)
                    .orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new AssertionError("no answer to " + call + ": " + e.getCause(), e);
        }
    }

    /** Reads nothing of a stream of events, which has no end. */
    private static Answer read(HttpResponse<InputStream> response) {
        String type = response.headers().firstValue("Content-Type").orElse("").replaceAll(";.*", "");
        try (InputStream body = response.body()) {
            return new Answer(
                    response.statusCode(), type, type.equals("text/event-stream") ? new byte[0] : body.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One example of each fault, by operation; empty if there is none. */
    String faults() {
        return faults.entrySet().stream()
                .map(fault -> fault.getKey() + "\n    " + fault.getValue() + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        client.shutdownNow();
        threads.shutdownNow();
    }
}
