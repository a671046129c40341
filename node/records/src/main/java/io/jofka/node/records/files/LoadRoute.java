package io.jofka.node.records.files;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.records.produce.ChunkedProduce;
import io.jofka.node.records.produce.OriginalRecord;
import io.jofka.node.records.produce.ProduceRoutes;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.transport.ConnectionGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code POST /topics/{t}/records/file}. Thread-safe.
 *
 * @param directory for the bodies of requests while they run
 */
public record LoadRoute(DataContext context, ProduceRoutes produce, Path directory) {
    /** The text of a record may be this much longer than its stored bytes. */
    private static final int MAX_EXPANSION = 8;

    public void serve(ServerRequest request, ServerResponse response, String topic) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        context.admission().requests().admit(() -> {
            try {
                load(request, response, topic, params);
            } catch (IOException e) {
                throw new IllegalStateException("cannot read an uploaded file again", e);
            }
        });
    }

    private void load(ServerRequest request, ServerResponse response, String topic, Parameters params)
            throws IOException {
        FileOptions options = FileOptions.of(params, MediaTypes.withoutParameters(request.headers()));
        String part = params.choice("part", "whole", "whole", "more", "last");
        boolean isDryRun = params.flag("dryRun").orElse(false);
        long maxRecords = params.integer("maxRecords", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        Notes notes = new Notes(params.flag("acceptDoubtful").orElse(false));
        ChunkedProduce chunks = produce.chunks(request, response, topic, params);
        RecordCompletion completion = new RecordCompletion(context, chunks, params, notes);
        long maxRecordBytes = Math.max(
                context.limits().maxLineBytes(),
                Math.min(
                        context.limits().maxBodyBytes(),
                        (long) MAX_EXPANSION * chunks.target().maxMessageBytes()));
        try (Upload upload = new Upload(directory, context.admission().bodies(), maxRecordBytes)) {
            byte[] digest = upload.receive(request);
            UploadedFile file = new UploadedFile(upload, options, notes);
            FileLoad load = new FileLoad(request, chunks, completion, file, options, notes);
            Optional<Problem> fault = ConnectionGuard.withoutTimeLimit(request, () -> {
                Optional<Problem> found = load.check(part.equals("more"), maxRecords);
                if (found.isPresent() && (part.equals("whole") || load.count() == 0)) {
                    throw new ProblemException(found.get());
                } else if (!isDryRun && load.count() > 0) {
                    load.store(digest);
                    chunks.original().ifPresent(OriginalRecord::markAsSent);
                }
                return found;
            });
            if (fault.isPresent()) {
                Map<String, Object> members = new HashMap<>(fault.get().extra());
                members.put("stored", isDryRun ? 0 : load.count());
                throw new ProblemException(fault.get().extra(members));
            }
            JsonOut out = load.result(isDryRun);
            if (part.equals("more")) {
                out.ascii(",\"bytes\":")
                        .number(file.length())
                        .ascii(",\"lines\":")
                        .number(file.lines());
            }
            context.responses().json(response, out.raw('}'));
        }
    }
}
