package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.records.produce.ChunkedProduce;
import io.jofka.node.records.produce.RecordFields;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.StrictGzip;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.transport.ConnectionGuard;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * One request that loads a file. It reads the file once to check every record, and then again to store them, so that a fault
 * stores nothing and memory does not grow with the file. Not thread-safe.
 */
final class FileLoad {
    private static final int PREVIEW_RECORDS = 10;
    private static final int PREVIEW_BYTES = 4 << 10;
    private static final int MAX_COLUMNS = 1_000;

    /** How often a check looks whether anybody still waits for it. */
    private static final int RECORDS_PER_LOOK = 20_000;

    private final ServerRequest request;
    private final ChunkedProduce produce;
    private final RecordCompletion completion;
    private final UploadedFile file;
    private final CellReader cells;
    private final Notes notes;
    private final List<Sample> preview = new ArrayList<>();
    private @Nullable FileRecords records;
    private List<String> columns = List.of();
    private long count;

    FileLoad(
            ServerRequest request,
            ChunkedProduce produce,
            RecordCompletion completion,
            UploadedFile file,
            FileOptions options,
            Notes notes) {
        this.request = request;
        this.produce = produce;
        this.completion = completion;
        this.file = file;
        this.notes = notes;
        this.cells = new CellReader(completion.columns(), options.notation(), this::scan);
    }

    /** Shows a reader all cells. It stops at a fault, which the check will report. */
    private void scan(CellReader reader) {
        try {
            FileRecords all = file.open(reader, true);
            for (FileRecord record = all.next(); record != null; record = all.next()) {
                var _ = value(record, reader);
            }
        } catch (InvalidFile | ProblemException | IOException laterFault) {
            // the cells before it decide
        }
    }

    private FileRecord.Part value(FileRecord record, CellReader reader) {
        return completion.value(record, reader, file.format().orElse(FileFormat.LINES));
    }

    /**
     * Counts the valid records, and returns the problem of the first one that is not.
     *
     * @param hasMore whether the body is a part of a stream that goes on
     */
    Optional<Problem> check(boolean hasMore, long maxRecords) {
        try {
            if (hasMore) {
                file.cutAfterWholeRecords();
            }
            if (!hasMore || file.length() > 0) {
                checkRecords(hasMore, maxRecords);
            }
            return Optional.empty();
        } catch (InvalidFile invalid) {
            return Optional.of(located(invalid.problem()));
        } catch (StrictGzip.TrailingData invalid) {
            return Optional.of(located(Problem.of(Fault.INVALID_BODY, String.valueOf(invalid.getMessage()))));
        } catch (EOFException | ZipException damaged) {
            return Optional.of(located(Problem.of(Fault.INVALID_BODY, "The compressed data is cut off or damaged.")));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read an uploaded file again", e);
        } catch (ProblemException rejected) {
            if (rejected.problem().fault().retriable()) {
                throw rejected;
            }
            return Optional.of(located(rejected.problem()));
        }
    }

    private void checkRecords(boolean hasMore, long maxRecords) throws IOException {
        FileRecords all = file.open(cells, completion.encodesValues());
        records = all;

        for (FileRecord record = next(all); record != null; record = count < maxRecords ? next(all) : null) {
            if (count > 0 && produce.original().isPresent()) {
                count = 0;
                throw new InvalidFile("This is a second record, but the edit of a stored record has only one.");
            }
            FileRecord.Part value = value(record, cells);
            RecordFields fields = completion.fields(record, value);
            prepare(fields, value);
            completion.requireOneMessage(value);
            if (preview.size() < PREVIEW_RECORDS) {
                preview.add(new Sample(all.line(), text(record.key().bytes()), text(value.bytes())));
            }
            if (++count % RECORDS_PER_LOOK == 0 && ConnectionGuard.hasClientLeft(request)) {
                throw new ProblemException(Fault.SHUTTING_DOWN, "The client has closed its connection.");
            }
        }
        if (all.endsEarly() && hasMore) {
            count = 0;
            file.leaveAll();
        } else if (all.endsEarly() && count < maxRecords) {
            notes.doubt(
                    "The dump ends before the end of its topic. Add the pages that follow its cursor, or save the topic as a file.");
        }
        columns = all.columns();
        produce.olderSchema()
                .ifPresent(id -> notes.add(
                        "Some records get the types and defaults of the older schema " + id
                                + ", as they did before the schema changed. Another one can be selected.",
                        "valueSchemaId"));
    }

    private @Nullable FileRecord next(FileRecords all) throws IOException {
        FileRecord record = all.next();
        return record == null ? null : completion.withSchemasOfCluster(record);
    }

    private void prepare(RecordFields fields, FileRecord.Part value) {
        try {
            produce.prepare(fields);
        } catch (ProblemException rejected) {
            throw new ProblemException(withAdvice(rejected.problem(), value));
        }
    }

    private Problem withAdvice(Problem problem, FileRecord.Part value) {
        String pointer =
                problem.errors().isEmpty() ? "" : problem.errors().getFirst().pointer();
        if (!pointer.startsWith("/value") || !problem.suggestions().isEmpty()) {
            return problem;
        }
        String[] path = pointer.split("/", -1);
        byte[] bytes = Objects.requireNonNullElse(value.bytes(), new byte[0]);
        return switch (value.kind()) {
            case STORED ->
                problem.advise("A dump is stored byte for byte; only plain JSON values are encoded.", "format=values");
            case ROW ->
                path.length > 2 && !cells.columns().types().containsKey(path[2])
                        ? problem.advise("Leave the column out, or give it another name.", "drop", "rename")
                        : path.length == 3
                                ? withAdviceOnNull(
                                        problem, RawJson.members(bytes).get(path[2]))
                                : problem;
            case PLAIN ->
                path.length == 2 && bytes.length > 0 && bytes[0] == '[' && format().equals("lines")
                        ? problem.advise("Each element of the array can be a record.", "format=values")
                        : completion.withAdviceToSkipSchema(problem);
            case TEXT, DECODED -> completion.withAdviceToSkipSchema(problem);
        };
    }

    private static Problem withAdviceOnNull(Problem problem, byte @Nullable [] cell) {
        String text = cell == null ? "" : CsvPrinter.textOf(cell);
        return CsvCells.looksLikeNull(text)
                ? problem.advise("That text can stand for no value.", "null=" + text)
                : problem;
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, 0, Math.min(PREVIEW_BYTES, bytes.length), UTF_8);
    }

    private Problem located(Problem problem) {
        long line = records == null ? 0 : records.line();
        columns = records == null ? List.of() : records.columns();
        Map<String, Object> members = new HashMap<>(described());
        if (line > 0) {
            members.put("line", line);
        }
        return problem.detail((line > 0 ? "Line " + line + ": " : "") + problem.detail())
                .errors(List.of())
                .extra(members);
    }

    /** What a form needs to offer other options. */
    private Map<String, Object> described() {
        return Map.of("format", format(), "columns", columns());
    }

    private String format() {
        return file.format().orElse(FileFormat.LINES).text();
    }

    private List<String> columns() {
        return columns.stream().limit(MAX_COLUMNS).toList();
    }

    /** Stores the records that the check has counted, or throws a problem that says how many are stored. */
    void store(byte[] digest) {
        try {
            FileRecords all = file.open(cells, completion.encodesValues());
            for (long i = 0; i < count; i++) {
                FileRecord record = Objects.requireNonNull(next(all));
                produce.add(completion.fields(record, value(record, cells)), digest);
            }
            produce.flush(digest);
        } catch (ProblemException failed) {
            throw new ProblemException(produce.interrupted(failed.problem(), count));
        } catch (IOException e) {
            throw new ProblemException(produce.interrupted(
                    Problem.of(Fault.STORAGE_OFFLINE, "The node cannot read the file from its disk again."), count));
        }
    }

    long count() {
        return count;
    }

    /** The members of the result, in an open object. */
    JsonOut result(boolean withPreview) {
        JsonOut out = new JsonOut(512)
                .ascii("{\"records\":")
                .number(count)
                .ascii(",\"format\":")
                .string(format());
        strings(out.ascii(",\"columns\":"), columns());
        strings(out.ascii(",\"notes\":"), notes.suggestionsByNote().keySet());
        int start = out.ascii(",\"noteSuggestions\":[").length();
        notes.suggestionsByNote().values().forEach(each -> strings(out.ascii(out.length() > start ? "," : ""), each));
        out.raw(']');
        for (int i = 0; withPreview && i < preview.size(); i++) {
            Sample sample = preview.get(i);
            out.ascii(i == 0 ? ",\"preview\":[" : ",").ascii("{\"line\":").number(sample.line());
            Optional.ofNullable(sample.key())
                    .ifPresent(key -> out.ascii(",\"key\":").string(key));
            Optional.ofNullable(sample.value())
                    .ifPresent(value -> out.ascii(",\"value\":").string(value));
            out.ascii(i == preview.size() - 1 ? "}]" : "}");
        }
        return out;
    }

    private static void strings(JsonOut out, Collection<String> texts) {
        int start = out.raw('[').length();
        texts.forEach(text -> out.ascii(out.length() > start ? "," : "").string(text));
        out.raw(']');
    }

    private record Sample(
            long line, @Nullable String key, @Nullable String value) {}
}
