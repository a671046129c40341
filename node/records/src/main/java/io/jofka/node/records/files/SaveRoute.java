package io.jofka.node.records.files;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.CompleteStream;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.OpenTransactions;
import io.jofka.node.records.read.PagedRead;
import io.jofka.node.records.read.Positions;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordLookup;
import io.jofka.node.records.read.RecordPrinter;
import io.jofka.node.records.read.Searches;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves {@code GET /topics/{t}/records/file}. Thread-safe. */
public record SaveRoute(DataContext context, MetadataImages images, PartitionServices log, Searches searches) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9}):(\\d{1,18})(?:-(\\d{1,18}))?");
    private static final int PAGE_BYTES = 1 << 20;
    private static final int MAX_COLUMNS = 1_000;

    public void serve(ServerRequest request, ServerResponse response, String name) {
        Parameters params = Parameters.of(request);
        TopicImage topic = TopicLookup.find(images, name);
        RecordFormat format = RecordFormat.of(params, true).withLongsAsNumbers();
        CompleteStream stream = new CompleteStream(context, response, printer(request, params, topic, format));
        context.admission().tails().admit(() -> {
            if (params.has("records")) {
                sendSelection(params, topic, stream);
            } else {
                sendSearch(request, params, topic, format, stream);
            }
        });
    }

    private RecordPrinter printer(ServerRequest request, Parameters params, TopicImage topic, RecordFormat format) {
        boolean isRaw = params.flag("raw").orElse(false);
        boolean isCsv = params.has("type")
                ? params.choice("type", "csv", "csv", "json").equals("csv")
                : MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.CSV, MediaTypes.NDJSON))
                        .equals(MediaTypes.CSV);
        RecordContents contents = new RecordContents(topic, context.schemas(), format, isRaw);
        if (!isCsv) {
            Stream.of("columns", "heading", "spreadsheet")
                    .filter(params::has)
                    .findFirst()
                    .ifPresent(other -> {
                        throw ProblemException.parameter(other, "?" + other + " is only for CSV.");
                    });
            return new JsonPrinter(contents);
        }
        List<String> columns = params.text("columns")
                .map(text -> List.of(text.split(",", -1)))
                .orElse(isRaw ? null : PropertyColumns.DEFAULT);
        if (columns != null && (columns.contains("") || columns.size() > MAX_COLUMNS)) {
            throw ProblemException.parameter(
                    "columns", "The columns must be 1 to " + MAX_COLUMNS + " names, separated by commas.");
        }
        return new CsvPrinter(
                contents,
                columns,
                params.flag("heading").orElse(true),
                params.flag("spreadsheet").orElse(false));
    }

    /** @param name has only the characters of topics */
    static void setFileHeaders(ServerResponse response, String mediaType, String name) {
        response.header(HeaderNames.CONTENT_TYPE, mediaType);
        response.header(HeaderNames.CONTENT_DISPOSITION, "attachment; filename=\"" + name + "\"");
    }

    private void sendSearch(
            ServerRequest request, Parameters params, TopicImage topic, RecordFormat format, CompleteStream stream) {
        Isolation isolation =
                ReadOptions.isolation(params.choice("isolation", "readCommitted", "readCommitted", "readUncommitted"));
        ReadOptions options =
                new ReadOptions(1, Math.min(PAGE_BYTES, context.limits().maxReadBytes()), 0, isolation, "");
        OffsetSpec from = OffsetSpec.from(
                params, new OffsetSpec.Earliest(), context.clock().wallMs());
        long maxRecords = params.integer("maxRecords", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        boolean skipsFailed = params.flag("skipFailed").orElse(false);
        if (!params.has("isolation")) {
            new OpenTransactions(context.clock(), log.fetch(), log.offsets()).awaitEnd(topic);
        }
        Supplier<Positions> start = () -> {
            Positions positions = new Positions(log.offsets());
            positions.addTopic(topic, from, isolation);
            return positions;
        };
        try (PagedRead reading = searches.searchExisting(
                new Searches.Request(request, params, topic, MediaTypes.CSV, options, format), "", start)) {
            stream.send(() -> stream.copy(reading, options, maxRecords, skipsFailed));
        }
    }

    /** A single offset must have a record, while a range may have gaps. */
    private void sendSelection(Parameters params, TopicImage topic, CompleteStream stream) {
        Stream.concat(Searches.PARAMETERS.stream().sorted(), Stream.of("from", "maxRecords", "skipFailed", "isolation"))
                .filter(params::has)
                .findFirst()
                .ifPresent(name -> {
                    throw ProblemException.parameter(
                            name, "Give either 'records' or parameters of a search such as '" + name + "'.");
                });
        String given = params.text("records").orElseThrow();
        List<Matcher> ranges = given.isEmpty()
                ? List.of()
                : Stream.of(given.split(",", -1)).map(RANGE::matcher).toList();
        if (!ranges.stream().allMatch(Matcher::matches)) {
            throw ProblemException.parameter("records", "'records' must be a list such as 0:17,1:5-9.");
        }
        RecordLookup records = new RecordLookup(context, log.fetch());
        stream.send(() -> ranges.forEach(range -> {
            int partition = Integer.parseInt(range.group(1));
            long first = Long.parseLong(range.group(2));
            if (range.group(3) == null) {
                stream.print(partition, records.require(topic, partition, first, "?records"));
            } else if (!records.read(
                    topic,
                    partition,
                    first,
                    Long.parseLong(range.group(3)),
                    record -> stream.print(partition, record))) {
                throw ProblemException.at(
                        Fault.NOT_FOUND, "?records", "The log does not have all offsets of " + range.group() + ".");
            }
        }));
    }
}
