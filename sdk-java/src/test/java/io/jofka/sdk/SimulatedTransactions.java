package io.jofka.sdk;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.NotSent;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A node with one transactional id and one partition, which answers as a coordinator and a leader do. */
final class SimulatedTransactions implements Transport {
    /** Faults of the next produce requests, which then store nothing. */
    final Queue<Fault> produceFaults = new ConcurrentLinkedQueue<>();
    /** Commits that are done, but whose response is lost. */
    final AtomicInteger lostCommits = new AtomicInteger();

    /** While this is set, no request arrives. */
    volatile boolean isAway;

    private boolean hasExpired;
    private final List<String> committed = new ArrayList<>();
    private final List<String> open = new ArrayList<>();
    private int epoch = -1;
    private int next;
    private String lastEnd = "";

    synchronized List<String> committed() {
        return List.copyOf(committed);
    }

    /** As after a timeout. */
    synchronized void abort() {
        end("abort");
    }

    /** As after a week without a transaction. */
    synchronized void expire() {
        hasExpired = true;
    }

    @Override
    public synchronized HttpResponse exchange(URI node, HttpRequest request) throws IOException {
        String path = request.path();
        hasExpired &= !request.method().equals("PUT");
        if (isAway) {
            throw new NotSent("no route", new IOException());
        } else if (hasExpired && request.method().equals("POST")) {
            return rejected(Fault.INVALID_PRODUCER_ID_MAPPING);
        }
        if (path.startsWith("/api/v1/transactions/")) {
            return request.method().equals("PUT") ? takeOver() : end(path, request);
        }
        if (path.endsWith("/schemas")) {
            return ok("{\"key\":{\"validation\":\"off\"},\"value\":{\"validation\":\"off\"}}");
        }
        if (path.contains("/batches")) {
            Fault fault = produceFaults.poll();
            return fault == null ? append(request) : rejected(fault);
        }
        return ok(
                path.contains("/partitions")
                        ? "{\"items\":[{\"partition\":0,\"leader\":1}],\"total\":1}"
                        : "{\"items\":[],\"total\":0}");
    }

    private HttpResponse takeOver() {
        end("abort");
        return owner();
    }

    private void end(String how) {
        if (how.equals("commit")) {
            committed.addAll(open);
        }
        open.clear();
        epoch++;
        next = 0;
        lastEnd = how;
    }

    private HttpResponse end(String path, HttpRequest request) throws IOException {
        String how = path.substring(path.lastIndexOf('/') + 1);
        String cursor = String.valueOf(Json.members(bytes(request.body())).get("cursor"));
        if (cursor.equals("c" + (epoch - 1))) {
            // the owner before the last end may repeat it
            return lastEnd.equals(how)
                    ? owner()
                    : rejected(how.equals("abort") ? Fault.INVALID_TXN_STATE : Fault.FENCED_TRANSACTIONAL_ID);
        }
        if (!cursor.equals("c" + epoch)) {
            return rejected(Fault.FENCED_TRANSACTIONAL_ID);
        }
        end(how);
        if (how.equals("commit") && lostCommits.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw new IOException("no response");
        }
        return owner();
    }

    private HttpResponse append(HttpRequest request) {
        BatchReader batch = BatchReader.of(ByteBuffer.wrap(bytes(request.body())), 0, InflationLimits.defaults());
        BatchHeader header = batch.header();
        if (!header.isTransactional() || !request.headers().containsKey("Jofka-Transaction")) {
            return rejected(Fault.INVALID_RECORD);
        }
        if (header.producerEpoch() != epoch) {
            return rejected(Fault.FENCED_TRANSACTIONAL_ID);
        }
        if (header.baseSequence() != next) {
            return rejected(Fault.SEQUENCE_GAP);
        }
        next += header.recordCount();
        batch.forEach(record -> open.add(StandardCharsets.UTF_8
                .decode(Objects.requireNonNull(record.value()).duplicate())
                .toString()));
        return ok("{\"partition\":0,\"baseOffset\":0}");
    }

    private static byte[] bytes(ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.get(body.position(), bytes);
        return bytes;
    }

    private HttpResponse owner() {
        Map<String, Object> owner = new HashMap<>(Map.of("transaction", "t", "state", "empty", "producerId", 7));
        owner.put("producerEpoch", epoch);
        owner.put("cursor", "c" + epoch);
        return new HttpResponse(200, name -> Optional.empty(), Json.write(owner));
    }

    private static HttpResponse ok(String body) {
        return new HttpResponse(200, name -> Optional.empty(), body.getBytes(StandardCharsets.UTF_8));
    }

    private static HttpResponse rejected(Fault fault) {
        Map<String, Object> problem = Map.of(
                "type", "/problems/" + fault.slug(),
                "status", fault.status(),
                "code", fault.name(),
                "detail", "as a node says it",
                "retriable", fault.retriable());
        return new HttpResponse(fault.status(), name -> Optional.of("application/problem+json"), Json.write(problem));
    }

    @Override
    public Streamed open(URI node, HttpRequest request) {
        throw new IllegalStateException("a transaction follows nothing");
    }

    @Override
    public void close() {}
}
