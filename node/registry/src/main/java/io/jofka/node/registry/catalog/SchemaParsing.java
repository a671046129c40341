package io.jofka.node.registry.catalog;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.UncheckedExecutionException;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.registry.avro.AvroSchema;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.jsonschema.JsonSchema;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.StoredReference;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.protobuf.ProtobufSchema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Parses schemas with all that they reference, and caches the stored ones by id. Thread-safe. */
public final class SchemaParsing {
    static final int MAX_BYTES = 1 << 20;
    static final int MAX_REFERENCES = 100;
    private static final int MAX_TOTAL_BYTES = 4 << 20;
    private static final int SMALL_BYTES = 32 << 10;
    /** Estimates of the memory that a parsed schema takes. */
    private static final int WEIGHT_PER_BYTE = 35;

    private static final int WEIGHT_PER_SCHEMA = 2_048;

    private final MemoryBudget.Account memory;
    private final ReentrantLock largeSchemaLock = new ReentrantLock(true);
    private final Cache<Integer, SizedSchema> cache;
    private final ExecutorService largeSchemaExecutor = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("jofka-large-schemas").daemon().factory());

    /** @param bytes of its text and of all that it references */
    record SizedSchema(ParsedSchema schema, int bytes) {}

    public SchemaParsing(MemoryBudget.Account memory) {
        this.memory = memory;
        this.cache = CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(memory.maxBytes())
                .weigher((Integer _, SizedSchema parsed) -> weight(parsed))
                .removalListener(removed -> memory.release(weight(Objects.requireNonNull(removed.getValue()))))
                .build();
        memory.onPressure(this::evict);
    }

    /** Keeps two schemas, since a batch needs those of its keys and its values. */
    private void evict() {
        Iterator<Integer> ids = cache.asMap().keySet().iterator();
        while (memory.available() < 0 && cache.size() > 2 && ids.hasNext()) {
            cache.invalidate(ids.next());
        }
    }

    /** Even the largest schema must fit, or it would be parsed for every batch. */
    private int weight(SizedSchema parsed) {
        return (int) Math.min(memory.maxBytes() * 3 / 4, WEIGHT_PER_SCHEMA + (long) WEIGHT_PER_BYTE * parsed.bytes());
    }

    public ParsedSchema parseStored(RegistryState state, int id) {
        return getOrParse(state, id).schema();
    }

    SizedSchema getOrParse(RegistryState state, int id) {
        try {
            return cache.get(id, () -> {
                evict();
                SizedSchema parsed = parse(state, state.requireSchema(id), true);
                memory.add(weight(parsed));
                return parsed;
            });
        } catch (ExecutionException | UncheckedExecutionException e) {
            throw new IllegalStateException("the stored schema " + id + " cannot be parsed", e);
        }
    }

    /** @param lenient whether names and defaults are not checked */
    SizedSchema parse(RegistryState state, StoredSchema schema, boolean lenient) {
        Map<String, StoredSchema> imports = imports(state, schema);
        int bytes = bytes(schema, imports);
        if (bytes > MAX_TOTAL_BYTES) {
            throw RegistryError.overLimit(
                    "A schema with all that it references may have at most " + MAX_TOTAL_BYTES + " bytes.");
        }
        return new SizedSchema(run(bytes, () -> parse(schema, imports, lenient)), bytes);
    }

    private static ParsedSchema parse(StoredSchema schema, Map<String, StoredSchema> imports, boolean lenient) {
        SchemaSource source = new SchemaSource(
                schema.getText().toStringUtf8(),
                imports.entrySet().stream()
                        .map(each -> new SchemaSource.Import(
                                each.getKey(), each.getValue().getText().toStringUtf8()))
                        .toList(),
                lenient);
        try {
            return switch (SchemaType.valueOf(schema.getType())) {
                case AVRO -> AvroSchema.parse(source);
                case PROTOBUF -> ProtobufSchema.parse(source);
                case JSON -> JsonSchema.parse(source);
            };
        } catch (InvalidSchema invalid) {
            throw RegistryError.invalidSchema(String.valueOf(invalid.getMessage()));
        }
    }

    private static int bytes(StoredSchema schema, Map<String, StoredSchema> imports) {
        return schema.getText().size()
                + imports.values().stream()
                        .mapToInt(each -> each.getText().size())
                        .sum();
    }

    private static Map<String, StoredSchema> imports(RegistryState state, StoredSchema schema) {
        Map<String, StoredSchema> imports = new LinkedHashMap<>();
        collect(state, schema, new HashMap<>(), new HashSet<>(), imports);
        return imports;
    }

    /** Where one name leads to different versions, a schema's own reference wins over those of what it references. */
    private static void collect(
            RegistryState state,
            StoredSchema schema,
            Map<String, Integer> ids,
            Set<String> seen,
            Map<String, StoredSchema> imports) {
        schema.getReferencesList().forEach(reference -> ids.putIfAbsent(reference.getName(), reference.getId()));
        for (StoredReference reference : schema.getReferencesList()) {
            if (seen.add(reference.getName())) {
                if (seen.size() > MAX_REFERENCES) {
                    throw tooManyReferences();
                }
                StoredSchema referenced = state.requireSchema(Objects.requireNonNull(ids.get(reference.getName())));
                collect(state, referenced, ids, seen, imports);
                imports.put(reference.getName(), referenced);
            }
        }
    }

    /** Lets only one request at a time hold a large schema that is not in the cache. */
    <T> T withLockIfLarge(RegistryState state, StoredSchema schema, Supplier<T> use) {
        if (bytes(schema, imports(state, schema)) <= SMALL_BYTES) {
            return use.get();
        }
        largeSchemaLock.lock();
        try {
            return use.get();
        } finally {
            largeSchemaLock.unlock();
        }
    }

    static RegistryError tooManyReferences() {
        return RegistryError.overLimit(
                "A schema may reference at most " + MAX_REFERENCES + " schemas, directly or indirectly.");
    }

    /**
     * Work on large schemas takes turns on a platform thread. That limits its memory, and keeps the carriers of virtual
     * threads free, which are not preempted.
     */
    <T> T run(int bytes, Supplier<T> work) {
        if (bytes <= SMALL_BYTES) {
            return work.get();
        }
        try {
            return CompletableFuture.supplyAsync(work, largeSchemaExecutor).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RegistryError rejection ? rejection : e;
        }
    }
}
