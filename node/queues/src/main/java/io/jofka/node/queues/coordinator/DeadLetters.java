package io.jofka.node.queues.coordinator;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Copied;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.rest.Parameters;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies dead records to the dead-letter topic of their queue (KIP-1191). Thread-safe; blocks. */
public record DeadLetters(Platform platform, QueueCatalog catalog, QueueReader reader) {
    private static final String HEADER = "__dlq.errors.";
    private static final ConfigKey ENABLED =
            TopicConfigKeys.table().key("errors.deadletterqueue.group.enable").orElseThrow();
    private static final ProduceService.ProduceOptions OPTIONS =
            new ProduceService.ProduceOptions(ProduceService.Acks.ALL, 30_000, false);
    private static final int MAX_BYTES = 4 << 20;
    /** For a record that fits only when it is compressed. */
    private static final List<Compression> CODECS = List.of(Compression.GZIP, Compression.ZSTD);

    /** Why a queue of these topics cannot have this dead-letter topic; empty if it can. */
    public Optional<String> problem(String topic, List<String> sources) {
        Optional<TopicImage> found = platform.images().current().topic(topic);
        if (found.isEmpty()) {
            return Optional.of("The dead-letter topic '" + Parameters.abbreviate(topic) + "' does not exist.");
        } else if (sources.contains(topic) || found.get().internal()) {
            return Optional.of("The dead-letter topic '" + topic + "' is internal or one of the topics of the queue.");
        }
        String enabled = platform.metadata()
                .configs()
                .topicValue(platform.images().current(), found.get().configs(), ENABLED);
        return Boolean.parseBoolean(enabled)
                ? Optional.empty()
                : Optional.of("The dead-letter topic '" + topic + "' needs " + ENABLED.name() + "=true.");
    }

    Copied copy(String queue, List<Range> ranges) {
        String name = catalog.value(queue, QueueConfigs.DEAD_LETTER_TOPIC);
        Optional<TopicImage> target = platform.images().current().topic(name);
        Optional<String> problem =
                problem(name, catalog.known(queue).map(QueueRef::topics).orElse(List.of()));
        Copied.Builder copied = Copied.newBuilder();
        if (problem.isPresent() || target.isEmpty()) {
            return copied.setProblem(problem.orElse("The dead-letter topic has just been created."))
                    .build();
        }
        append(queue, ranges, target.get(), copied).forEach((record, appended) -> {
            switch (appended.join()) {
                case ProduceOutcome.Appended _ -> copied.addRecords(record);
                case ProduceOutcome.Rejected no -> fail(copied, record, no.detail());
                case ProduceOutcome.Unknown unknown -> fail(copied, record, unknown.detail());
            }
        });
        return copied.build();
    }

    private static void fail(Copied.Builder copied, Offset record, String why) {
        copied.addFailed(record)
                .setProblem("Offset " + record.getOffset() + " of partition "
                        + record.getPartition().getPartition() + " cannot be copied to the dead-letter topic: " + why);
    }

    private Map<Offset, CompletableFuture<ProduceOutcome>> append(
            String queue, List<Range> ranges, TopicImage target, Copied.Builder copied) {
        boolean withContent = Boolean.parseBoolean(catalog.value(queue, QueueConfigs.COPY_RECORD));
        copied.setWithValues(withContent);
        Map<Offset, CompletableFuture<ProduceOutcome>> appends = new LinkedHashMap<>();
        QueueReader.Cursor cursor = reader.cursor();
        long bytes = 0;
        int maxBytes = catalog.settings(target).maxMessageBytes();
        for (Range range : ranges) {
            TopicPartition source = Ids.of(range.getPartition());
            TopicPartition into = new TopicPartition(
                    target.id(), source.partition() % target.partitions().size());
            for (long offset = range.getFirst();
                    offset < range.getFirst() + range.getCount() && bytes < MAX_BYTES;
                    offset++) {
                QueueReader.Found found =
                        withContent ? cursor.read(source, range, offset) : new QueueReader.Found.Removed();
                if (found instanceof QueueReader.Found.Unavailable unavailable) {
                    fail(copied, Ids.offset(source, offset), unavailable.detail());
                    continue;
                }
                LogRecord content = found instanceof QueueReader.Found.Present present ? present.record() : null;
                ByteBuffer batch = batch(headers(queue, range, offset), content, Compression.NONE);
                bytes += batch.remaining();
                for (Iterator<Compression> codecs = CODECS.iterator();
                        batch.remaining() > maxBytes && codecs.hasNext(); ) {
                    batch = batch(headers(queue, range, offset), content, codecs.next());
                }
                // an incompressible record may have no room for the headers with its origin
                batch = batch.remaining() > maxBytes && content != null
                        ? batch(List.of(), content, Compression.NONE)
                        : batch;
                appends.put(
                        Ids.offset(source, offset), platform.internalProduce().produce(into, batch, OPTIONS));
            }
        }
        return appends;
    }

    private List<RecordHeader> headers(String queue, Range range, long offset) {
        TopicPartition source = Ids.of(range.getPartition());
        return List.of(
                header("topic", platform.topicName(source.topicId())),
                header("partition", source.partition()),
                header("offset", offset),
                header("group", queue),
                header("delivery.count", range.getDeliveries()),
                header("message", range.getReason()));
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(HEADER + name, ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    /** A batch for each record, so that one that is rejected holds up no others. */
    private ByteBuffer batch(List<RecordHeader> origin, @Nullable LogRecord content, Compression codec) {
        BatchBuilder batch = new BatchBuilder(codec, -1);
        if (content == null) {
            batch.append(platform.clock().wallMs(), null, null, origin);
        } else {
            List<RecordHeader> headers =
                    Stream.concat(content.headers().stream(), origin.stream()).toList();
            batch.append(platform.clock().wallMs(), content.key(), content.value(), headers);
        }
        return batch.build(0, -1);
    }
}
