package io.jofka.node.records.search;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.ParsedTime;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.PagedRead;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.Positions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordResponse;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.records.read.Searches;
import io.jofka.node.records.read.StartOffsetFinder;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Turns the parameters and the cursor of a request into a search. Thread-safe. */
public record SearchRoutes(SearchContext node) implements Searches {
    @Override
    public Optional<PagedRead> topic(Request request, String cursor, Supplier<Positions> start) {
        for (byte kind : new byte[] {SearchCursor.OLDEST_FIRST, SearchCursor.NEWEST_FIRST}) {
            Optional<SearchCursor> resumed = SearchCursor.decode(cursor, kind, request.topic())
                    .filter(found -> !found.positions().isEmpty());
            if (resumed.isPresent()) {
                return Optional.of(resume(request, resumed.get(), kind == SearchCursor.NEWEST_FIRST));
            }
        }
        Parameters params = request.params();
        if (!isSearch(params)) {
            return Optional.empty();
        }
        Positions all = start.get();
        boolean newest = isNewest(params);
        if (!newest && !params.has("to")) {
            if (!follows(request)) {
                awaitHiddenMatches(request, all.all(), TimeRange.ALL);
            }
            return Optional.of(unbounded(request, all));
        } else if (newest && !cursor.isEmpty()) {
            throw differsFromCursor("order");
        }
        awaitHiddenMatches(request, all.all(), timeRange(params));
        return Optional.of(upToNow(request, all, newest));
    }

    /** Whether a search without bounds is a tail or a long poll, which gets hidden records later. */
    private static boolean follows(Request request) {
        return request.type().equals(MediaTypes.SSE)
                || (request.type().equals(MediaTypes.JSON) && request.options().waitMs() > 0);
    }

    /** A caller who names an isolation level gets what that level shows now. */
    private void awaitHiddenMatches(Request request, List<Position> positions, TimeRange times) {
        if (!request.params().has("isolation")) {
            try (SearchBudget budget = new SearchBudget(node, request.http())) {
                new HiddenMatches(node, budget, () -> new Filters(node.data(), request, budget), times)
                        .await(positions);
            }
        }
    }

    private TimeRange timeRange(Parameters params) {
        return new TimeRange(fromMs(OffsetSpec.from(params, new OffsetSpec.Earliest(), nowMs())), toMs(params));
    }

    @Override
    public PagedRead searchExisting(Request request, String cursor, Supplier<Positions> start) {
        if (cursor.isEmpty()) {
            return upToNow(request, start.get(), false);
        }
        return SearchCursor.decode(cursor, SearchCursor.OLDEST_FIRST, request.topic())
                .filter(found -> !found.positions().isEmpty())
                .map(found -> resume(request, found, false))
                .orElseThrow(() -> ProblemException.parameter("cursor", "The cursor belongs to another operation."));
    }

    /** A search that ends with the records that exist now. */
    private Search upToNow(Request request, Positions all, boolean newest) {
        Parameters params = request.params();
        List<Position> positions = all.all().stream()
                .sorted(Comparator.comparingInt(position -> position.partition().partition()))
                .toList();
        if (IntStream.range(0, positions.size())
                .anyMatch(i -> positions.get(i).partition().partition() != i)) {
            throw ProblemException.parameter("cursor", "The cursor does not name each partition once.");
        }
        node.refreshOffsets(positions);
        positions.forEach(position -> limit(
                position, Position.end(position.offsets(), request.options().isolation()), newest));
        return bounded(request, positions, timeRange(params), newest);
    }

    private Search resume(Request request, SearchCursor cursor, boolean newest) {
        Parameters params = request.params();
        TimeRange times =
                new TimeRange(cursor.numbers().getFirst(), cursor.numbers().getLast());
        if (params.has("order") && isNewest(params) != newest) {
            throw differsFromCursor("order");
        } else if (params.text("to").filter(to -> !ParsedTime.isAgo(to)).isPresent() && toMs(params) != times.toMs()) {
            throw differsFromCursor("to");
        }
        return bounded(request, cursor.positions(), times, newest);
    }

    private Search unbounded(Request request, Positions all) {
        WindowScanner scanner = scanner(request, TimeRange.ALL);
        Supplier<List<Position>> turns = () -> {
            all.addNewPartitions(node.images().current());
            return all.nextRotation();
        };
        return new Search(
                node.data(),
                request,
                scanner,
                new OldestFirst(node, scanner, request, all.all(), turns, true),
                all::cursor);
    }

    private Search bounded(Request request, List<Position> positions, TimeRange times, boolean newest) {
        if (newest && request.type().equals(MediaTypes.SSE)) {
            throw ProblemException.parameter("order", "A live tail returns the oldest records first.");
        }
        WindowScanner scanner = scanner(request, times);
        // Each page starts with the partition that has the most offsets left to scan.
        Supplier<List<Position>> turns = () -> positions.stream()
                .sorted(Comparator.comparingLong(position -> position.next() - position.bound()))
                .toList();
        ScanOrder order = newest
                ? new NewestFirst(scanner, positions)
                : new OldestFirst(node, scanner, request, positions, turns, true);
        SearchCursor cursor = new SearchCursor(List.of(times.fromMs(), times.toMs()), positions);
        byte kind = newest ? SearchCursor.NEWEST_FIRST : SearchCursor.OLDEST_FIRST;
        return new Search(node.data(), request, scanner, order, () -> cursor.encode(kind, request.topic()));
    }

    @Override
    public Optional<PagedRead> partition(Request request, TopicPartition partition) {
        Parameters params = request.params();
        if (!isSearch(params)) {
            return Optional.empty();
        }
        boolean newest = isNewest(params);
        Isolation isolation = request.options().isolation();
        OffsetSpec from = newest
                ? params.text("at")
                        .<OffsetSpec>map(at -> new OffsetSpec.AtTime(OffsetSpec.time("at", at, nowMs())))
                        .orElseGet(OffsetSpec.Earliest::new)
                : OffsetSpec.of(params, nowMs());
        StartOffsetFinder starts = new StartOffsetFinder(node.data(), node.log().fetch(), partition, isolation);
        Position position = new Position(
                request.topic().name(), partition, starts.find(from, node.log().offsets()));
        List<Position> positions = List.of(position);
        TimeRange times = TimeRange.ALL;
        if (newest || params.has("to")) {
            boolean toOffset =
                    NumberParser.parseLong(params.text("to").orElse("")).isPresent();
            long last = toOffset ? params.integer("to", 0, Long.MAX_VALUE, 0) : Long.MAX_VALUE;
            // Forwards, later pages name an offset instead of the time.
            times = new TimeRange(newest ? fromMs(from) : Long.MIN_VALUE, toOffset ? Long.MAX_VALUE : toMs(params));
            long before =
                    NumberParser.parseLong(params.text("offset").orElse("")).orElse(-1);
            position.bound(Math.min(last, (newest && before >= 0 ? before : Long.MAX_VALUE) - 1) + 1);
            awaitHiddenMatches(request, positions, times);
            node.refreshOffsets(positions);
            long end = Math.min(Position.end(position.offsets(), isolation) - 1, last) + 1;
            if (newest && params.has("offset")) {
                end = Math.min(
                        end,
                        starts.find(
                                OffsetSpec.offset(params.text("offset").orElseThrow()),
                                node.log().offsets()));
            }
            limit(position, end, newest);
        } else if (!follows(request)) {
            awaitHiddenMatches(request, positions, times);
        }
        WindowScanner scanner = scanner(request, times);
        ScanOrder order = newest
                ? new NewestFirst(scanner, positions)
                : new OldestFirst(node, scanner, request, positions, () -> positions, false);
        return Optional.of(new Search(node.data(), request, scanner, order, () -> Long.toString(position.next())));
    }

    /** Serves {@code GET /topics/{t}/records/latest}. */
    public void latest(ServerRequest request, ServerResponse response, String topic) {
        TopicImage image = TopicLookup.find(node.images(), topic);
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        JsonOut out = new JsonOut(1_024);
        RecordWriter writer = new RecordWriter(node.data(), out, RecordFormat.of(params, false), false);
        try (SearchBudget budget = new SearchBudget(node, request)) {
            budget.admit();
            BackwardScan found = new KeyLookup(node, budget, image, params).find();
            budget.releaseSlot();
            writer.write(
                    topic, found.position.partition().partition(), found.match().record());
            node.data().metrics().read(1, found.match().bytes());
            new RecordResponse(node.data(), response, writer).end();
        }
    }

    private WindowScanner scanner(Request request, TimeRange times) {
        SearchBudget budget = new SearchBudget(node, request.http());
        return new WindowScanner(
                node,
                budget,
                new Filters(node.data(), request, budget),
                request.options().isolation(),
                times);
    }

    /** Limits a search to the offsets from the position to {@code end}, exclusive. */
    private static void limit(Position position, long end, boolean newest) {
        position.bound(newest ? position.next() : end);
        if (newest) {
            position.moveTo(end);
        }
    }

    private static boolean isSearch(Parameters params) {
        return isNewest(params)
                || params.flag("progress").orElse(false)
                || PARAMETERS.stream().anyMatch(name -> params.has(name) && !name.equals("order"));
    }

    private static boolean isNewest(Parameters params) {
        return params.choice("order", "oldest", "oldest", "newest").equals("newest");
    }

    private static long fromMs(OffsetSpec from) {
        return from instanceof OffsetSpec.AtTime(long timestampMs) ? timestampMs : Long.MIN_VALUE;
    }

    private long toMs(Parameters params) {
        String to = params.text("to").orElse("latest");
        long restOfDayMs = ParsedTime.isDate(to) ? TimeUnit.DAYS.toMillis(1) - 1 : 0;
        return to.equals("latest") ? Long.MAX_VALUE : OffsetSpec.time("to", to, nowMs()) + restOfDayMs;
    }

    private long nowMs() {
        return node.data().clock().wallMs();
    }

    private static ProblemException differsFromCursor(String name) {
        return ProblemException.parameter(
                name,
                "'" + name + "' differs from that of the cursor. Leave it out, or start again without the cursor.");
    }
}
