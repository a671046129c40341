package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.LoadResult;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Sends the input of one {@code produce} command to the cluster, and turns its answers into notes and errors. */
final class LoadRequests {
    private static final String ANY_TYPE = "application/octet-stream";
    private static final int BUFFER_BYTES = 1 << 20;
    private static final Set<Integer> INVALID_INPUT = Set.of(400, 413, 422);

    private final Main main;
    private final Nodes nodes;
    private final Progress progress;
    private final String topic;
    private final LoadOptions options;
    private final String id;
    private final boolean canResume;
    private int requests;
    private long stored;

    /** @param id with the number of a request, its idempotency key */
    LoadRequests(
            Main main,
            Nodes nodes,
            Progress progress,
            String topic,
            LoadOptions options,
            String id,
            boolean canResume) {
        this.main = main;
        this.nodes = nodes;
        this.progress = progress;
        this.topic = topic;
        this.options = options;
        this.id = id;
        this.canResume = canResume;
    }

    /** Where a part of a stream is, and what the node has found out about the parts before it. */
    record Part(String name, long firstLine, Optional<String> format) {}

    long stored() {
        return stored;
    }

    /** Ends the upload of a file. A stream ends by itself, after the part that it is sending. */
    void interrupt() {
        if (canResume) {
            nodes.close();
        }
    }

    void check(Path file) throws IOException {
        send(
                file.toString(),
                request(new Part(file.toString(), 1, Optional.empty()), "&dryRun=true")
                        .body(ANY_TYPE, upload(file)),
                true);
    }

    void load(Path file) throws IOException {
        send(
                file.toString(),
                request(new Part(file.toString(), 1, Optional.empty()), "").body(ANY_TYPE, upload(file)),
                false);
    }

    /** Stores the whole records at the start of these bytes. Without bytes, it only checks the topic and the options. */
    LoadResult loadPart(Part part, ByteBuffer bytes, boolean isLast) {
        HttpRequest request = request(part, isLast ? "&part=last" : "&part=more");
        return send(part.name(), request.body(ANY_TYPE, bytes), !isLast && !bytes.hasRemaining());
    }

    void loadLastPart(Part part, Path bytes) throws IOException {
        send(part.name(), request(part, "&part=last").body(ANY_TYPE, upload(bytes)), false);
    }

    private HttpRequest request(Part part, String more) {
        return HttpRequest.of(
                "POST",
                "/api/v1/topics/" + HttpRequest.encoded(topic) + "/records/file?" + options.query(part.format()) + more
                        + "&firstLine=" + part.firstLine() + "&name="
                        + HttpRequest.encoded(part.name().replaceFirst(".*[/\\\\]", "")));
    }

    private LoadResult send(String name, HttpRequest request, boolean storesNothing) {
        HttpRequest keyed = options.isIdempotent() && !storesNothing
                ? request.header("Idempotency-Key", id + "." + requests++)
                : request;
        LoadResult result;
        try {
            HttpResponse response = nodes.call(
                    options.isIdempotent() || storesNothing ? keyed.asRepeatable() : keyed,
                    problem -> INVALID_INPUT.contains(problem.status()));
            if (!response.isOk()) {
                // of a part, the records before the fault are stored
                stored += Long.parseLong(Json.rawMembers(response.text()).getOrDefault("stored", "0"));
                throw new ProblemException(response.problem());
            }
            result = response.as(LoadResult.class);
        } catch (JofkaException failed) {
            throw stopped(name, failed, failed.isOutcomeUnknown() && !storesNothing);
        }
        for (int i = 0; i < result.notes().size(); i++) {
            main.note(name + ": " + result.notes().get(i)
                    + main.suggestions().sentence(result.noteSuggestions().get(i)));
        }
        stored += storesNothing ? 0 : result.records();
        if (request.upload().isEmpty() && stored > 0 && !Terminal.isStdinTerminal()) {
            progress.show(NumberFormat.of(stored, "record"));
        }
        return result;
    }

    private StoppedException stopped(String name, JofkaException cause, boolean isUnknown) {
        Fault fault = cause instanceof ProblemException rejected
                ? rejected.problem().fault().orElse(Fault.INTERNAL)
                : Fault.INTERNAL;
        String detail =
                cause instanceof ProblemException rejected ? main.suggestions().explain(rejected.problem()) : "";
        boolean isOfInput = fault == Fault.INVALID_BODY || fault == Fault.RECORD_TOO_LARGE;
        String why = isOfInput || fault == Fault.INVALID_RECORD
                ? name + ": " + detail
                : fault == Fault.INVALID_PARAMETER ? detail : main.errorMessage(cause);
        if (isUnknown) {
            String advice = canResume
                    ? " To store the rest, repeat the command with --resume " + id
                    : " Some of the records may be stored.";
            String reason = main.interruption().requested() ? "The load was interrupted." : why;
            return new StoppedException(
                    main.interruption().requested() ? ExitCode.INTERRUPTED : ExitCode.UNKNOWN, reason + advice, cause);
        } else if (stored > 0) {
            String before = stored == 1
                    ? "The record before it was stored."
                    : "The " + NumberFormat.of(stored, "record") + " before it were stored.";
            return new StoppedException(
                    ExitCode.PARTLY,
                    why + " " + before + (canResume ? " To store the rest, add --resume " + id : ""),
                    cause);
        }
        ExitCode code =
                isOfInput ? ExitCode.INPUT : fault == Fault.INVALID_PARAMETER ? ExitCode.USAGE : ExitCode.of(cause);
        return new StoppedException(code, why + (fault == Fault.INVALID_RECORD ? " Nothing was stored." : ""), cause);
    }

    private HttpRequest.Upload upload(Path file) throws IOException {
        long size = Files.size(file);
        return new HttpRequest.Upload() {
            @Override
            public long size() {
                return size;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                try (InputStream in = Files.newInputStream(file)) {
                    for (long sent = 0; sent < size; ) {
                        byte[] bytes = in.readNBytes((int) Math.min(BUFFER_BYTES, size - sent));
                        if (bytes.length == 0) {
                            throw new EOFException(file + " has become shorter");
                        }
                        out.write(bytes);
                        sent += bytes.length;
                        progress.show(
                                sent, size, sent < size ? "bytes" : "bytes sent; the node checks and stores them");
                    }
                }
            }
        };
    }
}
