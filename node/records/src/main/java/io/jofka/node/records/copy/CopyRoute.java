package io.jofka.node.records.copy;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.CopySpec;
import io.jofka.api.model.PartitionRecord;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.produce.IdempotentProduce;
import io.jofka.node.records.produce.ProduceRoutes;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.PagedRead;
import io.jofka.node.records.read.Positions;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordLookup;
import io.jofka.node.records.read.Searches;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Serves {@code POST /topics/{t}/records/copy}. Thread-safe. */
public record CopyRoute(
        DataContext context,
        MetadataImages images,
        TableAdmin tables,
        PartitionServices log,
        Searches searches,
        TopicTargets targets,
        ProduceRoutes produce) {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int MAX_SELECTED = 10_000;
    private static final int MAX_PAGE_BYTES = 1 << 20;
    private static final int PAGE_RECORDS = 2_000;

    private static final List<String> FILTERS = Stream.concat(
                    Searches.PARAMETERS.stream(), Stream.of("from", "keyFormat", "valueFormat", "readerVersion"))
            .filter(name -> !name.equals("order"))
            .sorted()
            .toList();

    /** The cursor and progress from which the next page continues. */
    private record Continuation(
            String cursor, boolean atEnd, PagedRead.Progress progress, long missedOffsets, long heldBackOffsets) {}

    public void serve(ServerRequest request, ServerResponse response, String topic) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        MediaTypes.ofBody(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        boolean dryRun = params.flag("dryRun").orElse(false);
        CopySpec spec =
                RequestBody.json(request, MAX_BODY_BYTES, context.admission().bodies(), CopySpec.class);
        TopicImage source = TopicLookup.find(images, topic);
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, spec.target());
        TopicTarget target = targets.find(spec.target());
        boolean keepsPartitions = Objects.requireNonNullElse(
                spec.keepPartitions(), source.id().equals(target.topic().id()));
        if (keepsPartitions && target.partitions() < source.partitions().size()) {
            throw BodyFields.invalid(
                    "/keepPartitions",
                    "The target has fewer partitions than the topic, so the copies cannot keep theirs.");
        }
        // all records may go to one partition, in one batch, and grow when they are encoded
        int maxBytes = Math.min(MAX_PAGE_BYTES, target.maxMessageBytes() / 2);
        boolean takesAnyOrigin = params.flag("anyOrigin").orElse(spec.records() != null)
                || source.id().equals(target.topic().id());
        CopyPage.Options options = new CopyPage.Options(
                keepsPartitions, takesAnyOrigin, params.flag("again").orElse(false));
        SentLetters sent =
                new SentLetters(images, tables, log.offsets(), target.topic().id(), keyHash(request));
        AdmissionLimit reads = context.admission().reads(0);
        reads.acquire(1);
        try (CopyPage page =
                new CopyPage(context.admission().expansion(), maxBytes, source.name(), target.topic(), options, sent)) {
            Continuation continuation = spec.records() == null
                    ? search(request, params, source, page, maxBytes)
                    : select(params, source, BodyFields.list("records", spec.records(), MAX_SELECTED), page);
            boolean isOnce = page.hasLetters() && !options.sendsAgain();
            boolean isRecorded = page.hasLetters() && sent.hasRoomFor(page.records());
            if (isOnce && !isRecorded) {
                throw new ProblemException(Problem.of(
                                Fault.POLICY_VIOLATION, "The cluster cannot remember more sent dead letters.")
                        .advise("Delete old ones from their topics, or send these without the check.", "again=true"));
            }
            produce.produceCopies(request, response, target, page.records(), isOnce, dryRun);
            if (isRecorded && !dryRun) {
                sent.add(page.records());
            }
            send(response, page, continuation);
        } finally {
            reads.release(1);
        }
    }

    private static long keyHash(ServerRequest request) {
        return request.headers().contains(IdempotentProduce.KEY)
                ? UUID.nameUUIDFromBytes(IdempotentProduce.key(request).getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits()
                : 0;
    }

    private void send(ServerResponse response, CopyPage page, Continuation continuation) {
        JsonOut out = new JsonOut(512).ascii("{\"copied\":").number(page.copied());
        out.ascii(",\"cursor\":").string(continuation.cursor()).ascii(",\"atEnd\":" + continuation.atEnd() + ",");
        continuation.progress().write(out);
        out.ascii(",\"missedOffsets\":").number(continuation.missedOffsets());
        out.ascii(",\"heldBackOffsets\":").number(continuation.heldBackOffsets());
        out.ascii(",\"otherOrigins\":").number(page.otherOrigins());
        out.ascii(",\"sentBefore\":").number(page.sentBefore());
        context.responses().json(response, out.raw('}'));
    }

    private Continuation search(
            ServerRequest request, Parameters params, TopicImage source, CopyPage page, int maxBytes) {
        OffsetSpec from = OffsetSpec.from(
                params, new OffsetSpec.Earliest(), context.clock().wallMs());
        ReadOptions options = new ReadOptions(PAGE_RECORDS, Math.max(1, maxBytes), 0, Isolation.READ_COMMITTED, "");
        Searches.Request search =
                new Searches.Request(request, params, source, MediaTypes.JSON, options, RecordFormat.of(params, false));
        Supplier<Positions> start = () -> {
            Positions positions = new Positions(log.offsets());
            positions.addTopic(source, from, options.isolation());
            return positions;
        };
        try (PagedRead reading =
                searches.searchExisting(search, params.text("cursor").orElse(""), start)) {
            long heldBack = params.has("cursor")
                    ? 0
                    : reading.positions().stream()
                            .mapToLong(
                                    position -> Math.max(0, position.offsets().highWatermark() - position.bound()))
                            .sum();
            MultiPartitionReader.Result result = reading.next(options, page);
            if (result.scanned() == 0
                    && result.deletedRanges().isEmpty()
                    && !result.unavailable().isEmpty()) {
                throw new ProblemException(result.unavailable().getFirst().problem());
            }
            page.rewind();
            long missed = result.deletedRanges().stream()
                    .mapToLong(lag -> lag.toOffset() - lag.fromOffset())
                    .sum();
            return new Continuation(
                    reading.cursor(), reading.isAtEnd(), reading.progress().orElseThrow(), missed, heldBack);
        }
    }

    /** The cursor is the index of the next record. */
    private Continuation select(Parameters params, TopicImage source, List<PartitionRecord> wanted, CopyPage page) {
        FILTERS.stream().filter(params::has).findFirst().ifPresent(name -> {
            throw ProblemException.parameter(name, "Give either 'records' or filters such as '" + name + "'.");
        });
        int first = params.integer("cursor", 0, wanted.size(), 0);
        int next = first;
        RecordLookup records = new RecordLookup(context, log.fetch());
        for (; next < wanted.size() && next - first < PAGE_RECORDS; next++) {
            PartitionRecord address = wanted.get(next);
            LogRecord record = records.require(source, address.partition(), address.offset(), "/records/" + next);
            if (!page.add(new TopicPartition(source.id(), address.partition()), record)) {
                break;
            }
        }
        PagedRead.Progress progress = new PagedRead.Progress(next - first, wanted.size() - next, 0, "");
        return new Continuation(Integer.toString(next), next == wanted.size(), progress, 0, 0);
    }
}
