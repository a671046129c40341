package io.jofka.node.registry.machine;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.RetiredId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the schemas of a registry that records name, such as those of dead letters and copies. Thread-safe. */
public final class SchemaUses {

    private final RegistryState registry;
    private final Map<Integer, RetiredId> retired = new HashMap<>();
    private final Map<Integer, Integer> retiredByGuidHash = new HashMap<>();

    /** By id, the subjects with which dead letters are decoded. */
    private final Map<Integer, Set<String>> origins = new TreeMap<>();

    private final Map<Integer, RetiredId> usedRetired = new TreeMap<>();

    public SchemaUses(FeatureTable registry) {
        this.registry = new RegistryState(registry);
        this.registry.retired().forEach(one -> {
            retired.put(one.getKey(), one.getValue());
            retiredByGuidHash.put(one.getValue().getGuidHash(), one.getKey());
        });
    }

    public synchronized void add(BatchReader batch) {
        if (registry.maxId() == 0) {
            return;
        }
        for (LogRecord record : batch) {
            add(record, "key", record.key());
            add(record, "value", record.value());
        }
    }

    private void add(LogRecord record, String part, @Nullable ByteBuffer data) {
        if (data == null) {
            return;
        }
        ByteBuffer prefix =
                header(record, "__" + part + "_schema_id").orElse(data).duplicate();
        int kind = prefix.hasRemaining() ? prefix.get() : -1;
        Stream<Integer> ids = Stream.empty();
        if (kind == 0 && prefix.remaining() >= Integer.BYTES) {
            ids = Stream.of(prefix.getInt());
        } else if (kind == 1 && prefix.remaining() >= 2 * Long.BYTES) {
            String guid = new UUID(prefix.getLong(), prefix.getLong()).toString();
            ids = Stream.concat(registry.idsOfGuid(guid), Stream.ofNullable(retiredByGuidHash.get(guid.hashCode())));
        }
        ids.filter(id -> id > 0).forEach(id -> {
            if (retired.containsKey(id)) {
                usedRetired.put(id, retired.get(id));
            } else if (registry.hasSchema(id)) {
                Set<String> subjects = origins.computeIfAbsent(id, _ -> new TreeSet<>());
                DeadLetterOrigin.of(record.headers())
                        .map(origin -> origin.topic() + "-" + part)
                        .filter(subject ->
                                registry.versionsWith(subject, id).findAny().isPresent())
                        .ifPresent(subjects::add);
            }
        });
    }

    private static Optional<ByteBuffer> header(LogRecord record, String name) {
        return record.headers().stream()
                .filter(header -> header.name().equals(name))
                .flatMap(header -> Stream.ofNullable(header.value()))
                .reduce((_, last) -> last);
    }

    synchronized Map<Integer, Set<String>> originsById() {
        return new TreeMap<>(origins);
    }

    /** The permanently deleted schemas that records name. */
    synchronized Map<Integer, RetiredId> retired() {
        return Map.copyOf(usedRetired);
    }
}
