package io.jofka.cli;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.TopicSchema;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.TypedTopic;
import io.jofka.sdk.error.ProblemException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns records with a schema into plain JSON. Records that name no schema cost no request. Thread-safe. */
final class PlainRecords {
    private static final int SAMPLES = 4;

    private final Main main;
    private final Optional<String> readerVersion;
    private final Map<String, TypedTopic> typed = new ConcurrentHashMap<>();
    private final Set<String> noted = ConcurrentHashMap.newKeySet();

    PlainRecords(Main main, Optional<String> readerVersion) {
        this.readerVersion = readerVersion;
        this.main = main;
    }

    /** Keeps the order within each topic. What cannot be decoded stays as it is, with a note. */
    List<ConsumerRecord<byte[], byte[]>> of(List<ConsumerRecord<byte[], byte[]>> records) {
        return of(records, (record, reason) -> {
            if (noted.add(record.topic())) {
                main.note("some records cannot be decoded and are printed as they are stored; the first is offset "
                        + record.offset() + " of " + record.topicPartition() + ": " + reason);
            }
        });
    }

    List<ConsumerRecord<byte[], byte[]>> of(
            List<ConsumerRecord<byte[], byte[]>> records, BiConsumer<ConsumerRecord<byte[], byte[]>, String> onError) {
        if (records.stream().noneMatch(TypedTopic::namesSchema)) {
            return records;
        }
        List<ConsumerRecord<byte[], byte[]>> plain = new ArrayList<>();
        records.stream()
                .collect(Collectors.groupingBy(ConsumerRecord::topic, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, own) -> plain.addAll(topic(name, own)
                        .map(topic -> readerVersion
                                .map(topic::withReaderVersion)
                                .orElse(topic)
                                .decode(own, onError))
                        .orElse(own)));
        return plain;
    }

    /** A topic without schemas is looked up each time, since it may get one. */
    private Optional<TypedTopic> topic(String name, List<ConsumerRecord<byte[], byte[]>> records) {
        Optional<TypedTopic> found = Optional.ofNullable(typed.get(name))
                .or(() -> lookUp(main, name)
                        .filter(topic -> isTyped(topic)
                                || topic.schemas().key().id() != null
                                || topic.schemas().value().id() != null
                                || decodesSome(topic, records)));
        found.ifPresent(topic -> typed.put(name, topic));
        return found;
    }

    /**
     * Dead letters, deleted subjects and subjects that are named after records do not show in the schemas of a topic. Only samples
     * are read again, since binary numbers look like schema ids too.
     */
    private static boolean decodesSome(TypedTopic topic, List<ConsumerRecord<byte[], byte[]>> records) {
        Set<Integer> seen = new HashSet<>();
        return records.stream()
                .filter(record -> TypedTopic.namesSchema(record) && seen.add(schemaId(record.value())))
                .limit(SAMPLES)
                .anyMatch(stored -> {
                    ConsumerRecord<byte[], byte[]> plain = topic.decode(List.of(stored), (record, reason) -> {})
                            .getFirst();
                    return !Arrays.equals(plain.key(), stored.key()) || !Arrays.equals(plain.value(), stored.value());
                });
    }

    private static int schemaId(byte @Nullable [] value) {
        return value != null && value.length > Integer.BYTES && value[0] == 0
                ? ByteBuffer.wrap(value).getInt(1)
                : 0;
    }

    /** Empty if the topic is unknown or hidden, which reading or writing it will report. */
    static Optional<TypedTopic> lookUp(Main main, String name) {
        try {
            return Optional.of(main.client().typed(name));
        } catch (ProblemException e) {
            if (e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION) || e.is(Fault.FORBIDDEN)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static boolean isTyped(TypedTopic topic) {
        return isTyped(topic.schemas().key()) || isTyped(topic.schemas().value());
    }

    static boolean isTyped(TopicSchema schema) {
        return !schema.validation().equals("off");
    }
}
