package io.jofka.node.registry.typed;

import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.catalog.SchemasById;
import io.jofka.node.registry.format.JsonOutline;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for the version that encodes JSON: it gets the first candidate that accepts it, unless an older one accepts it with
 * another meaning. Values try the newest version first. Keys try the oldest first, so that they keep their bytes. The known fields of
 * a row or a class only narrow and order the candidates. Thread-safe.
 */
final class VersionSelection {
    /**
     * @param message a full name, or the one that the request has given; null if there is no choice
     * @param forms in which the JSON is offered to the version, in turn
     */
    record Candidate(int id, @Nullable String message, List<FieldRules> forms) {
        Candidate(int id, @Nullable String message) {
            this(id, message, List.of(FieldRules.NONE));
        }
    }

    /** @param keepsOldMeaning whether a newer version would have accepted the value with another meaning */
    record Result(int id, byte[] data, boolean keepsOldMeaning) {}

    /** Encodes one key or value, or throws {@link InvalidValue}. */
    @FunctionalInterface
    interface Encoder {
        byte[] encode(int rank, Candidate candidate);
    }

    private static final BitSet NONE = new BitSet();

    private final SchemasById catalog;
    private final RecordPart part;

    /** Whether the candidates begin with the version of a class, which says what its fields mean. */
    private final boolean beginsWithClass;

    /** The preferred one first. */
    private final List<Candidate> candidates;

    /** For each candidate, the later ones that read some JSON differently. */
    private final Map<Integer, BitSet> conflicts = new ConcurrentHashMap<>();

    /** For each candidate with a JSON Schema, the properties that only other ones declare. */
    private final Map<Integer, Set<String>> undeclared = new ConcurrentHashMap<>();
    /** All versions of the subject, also deleted ones; oldest first. */
    private final List<Version> history;

    VersionSelection(SchemasById catalog, RecordPart part, List<Candidate> candidates, List<Version> versions) {
        this(catalog, part, candidates, versions, false);
    }

    private VersionSelection(
            SchemasById catalog,
            RecordPart part,
            List<Candidate> candidates,
            List<Version> versions,
            boolean beginsWithClass) {
        this.beginsWithClass = beginsWithClass;
        this.catalog = catalog;
        this.part = part;
        this.candidates = candidates;
        this.history = versions;
    }

    /** The versions that are not deleted, or the one of them that is pinned; oldest first. */
    static List<Version> usable(List<Version> all, VersionPin pin) {
        List<Version> live = all.stream().filter(version -> !version.deleted()).toList();
        return live.stream()
                .filter(version -> pin.isAuto()
                        || version.number()
                                == (pin.equals(VersionPin.LATEST)
                                        ? live.getLast().number()
                                        : pin.number()))
                .toList();
    }

    /** Empty if no version is usable. A message that was the first of any version stays a default. */
    static Optional<VersionSelection> of(
            SchemasById catalog, RecordPart part, List<Version> versions, VersionPin pin, @Nullable String message) {
        Set<Version> usable = Set.copyOf(usable(versions, pin));
        Set<String> defaults = new LinkedHashSet<>();
        List<Candidate> oldestFirst = new ArrayList<>();
        int firstInUse = 0;
        for (Version version : versions) {
            List<String> names = message == null && catalog.type(version.id()).equals(Optional.of(SchemaType.PROTOBUF))
                    ? catalog.parsed(version.id())
                            .map(ParsedSchema::recordNames)
                            .orElse(List.of())
                    : List.of();
            if (!version.keepsProducers() && !version.deleted()) {
                // producers have already moved to this version and its first message
                defaults.clear();
                firstInUse = usable.contains(version) ? oldestFirst.size() : firstInUse;
            }
            names.stream().findFirst().ifPresent(defaults::add);
            if (usable.contains(version)) {
                defaults.stream()
                        .filter(names::contains)
                        .forEach(name -> oldestFirst.add(new Candidate(version.id(), name)));
                if (names.isEmpty()) {
                    oldestFirst.add(new Candidate(version.id(), message));
                }
            }
        }
        List<Candidate> current = oldestFirst.subList(firstInUse, oldestFirst.size());
        return current.isEmpty()
                ? Optional.empty()
                : Optional.of(new VersionSelection(
                        catalog, part, List.copyOf(part == RecordPart.KEY ? current : current.reversed()), versions));
    }

    /**
     * The selection for the JSON of a client's class, or for its text if the fields are unknown.
     *
     * @param versions those in the language of the newest; oldest first
     * @param pin of the topic, which applies unless the class or its fields name a version
     */
    VersionSelection forClass(ClassFields fields, List<Version> versions, VersionPin pin) {
        ClassBinding binding = new ClassBinding(catalog, fields.isKnown() ? versions : List.of(), fields);
        SchemaType type = catalog.type(versions.getLast().id()).orElse(SchemaType.AVRO);
        boolean hasProperties = type == SchemaType.JSON && fields.isKnown();
        List<Candidate> narrowed;
        if (binding.hasRecords()) {
            narrowed = fromVersionOfClass(binding, fields, type == SchemaType.PROTOBUF);
        } else if (hasProperties || fields.version() > 0 || (part == RecordPart.KEY && pin.isAuto())) {
            narrowed = usable(versions, new VersionPin(fields.version())).stream()
                    .map(version -> hasProperties
                            ? new Candidate(
                                    version.id(),
                                    null,
                                    ClassForms.ofJsonSchema(ClassProjection.parsed(catalog, version), fields))
                            : new Candidate(version.id(), null))
                    .toList();
            if (narrowed.isEmpty()) {
                throw ClassBinding.unknownVersion(fields);
            }
            narrowed = part == RecordPart.KEY ? narrowed : declaringAsFirst(narrowed.reversed(), fields);
        } else {
            return this;
        }
        return new VersionSelection(catalog, part, narrowed, history, binding.hasRecords());
    }

    /** A key keeps this order, and so its partition. For a value, the versions that could round it or turn null into zero come last. */
    private List<Candidate> fromVersionOfClass(ClassBinding binding, ClassFields fields, boolean isProtobuf) {
        List<Candidate> found = binding.fromOwnVersion(isProtobuf).stream()
                .sorted(Comparator.comparingInt(fit -> part == RecordPart.KEY
                        ? 0
                        : FieldMatch.loss(fit.fields().types(), fields.types(), isProtobuf)))
                .map(fit -> new Candidate(
                        fit.version().id(),
                        isProtobuf ? fit.recordName() : null,
                        List.of(ClassForms.ofRecord(fit, fields, isProtobuf))))
                .toList();
        if (found.isEmpty()) {
            throw new InvalidValue("All versions that have the fields of the class are deleted.");
        }
        return found;
    }

    /** An open JSON Schema accepts any value for a property that it lacks, so a class skips the versions from before its properties. */
    private List<Candidate> declaringAsFirst(List<Candidate> newestFirst, ClassFields fields) {
        List<String> declared = fields.types().keySet().stream()
                .filter(path -> declares(newestFirst.getFirst(), path))
                .toList();
        return newestFirst.stream()
                .takeWhile(candidate -> declared.stream().allMatch(path -> declares(candidate, path)))
                .toList();
    }

    private boolean declares(Candidate candidate, String path) {
        return catalog.parsed(candidate.id())
                .flatMap(schema -> schema.property(path, new HashMap<>()))
                .isPresent();
    }

    List<Candidate> candidates() {
        return candidates;
    }

    /** The oldest schema that keeps some values from the newest version, because that one would give them another meaning. */
    Optional<Integer> keeperOfOldMeaning() {
        int newest = candidates.getFirst().id();
        int keeper = -1;
        // the newest version is a candidate once for each default message, of which one may have kept its meaning
        for (int rank = 0; rank < candidates.size() && candidates.get(rank).id() == newest; rank++) {
            keeper = conflicts.computeIfAbsent(rank, this::findConflicts).length() - 1;
            if (keeper < 0 || candidates.get(keeper).id() == newest) {
                return Optional.empty();
            }
        }
        return Optional.of(candidates.get(keeper).id());
    }

    /** If no candidate accepts the JSON, throws the error of the class's version, or else of the newest. */
    Result select(ByteBuffer json, Encoder encoder, boolean coerce) {
        int newest = (part == RecordPart.KEY && !beginsWithClass ? candidates.getLast() : candidates.getFirst()).id();
        BitSet skipped = coerce ? lackingColumns(json) : NONE;
        InvalidValue reported = null;
        boolean keepsOldMeaning = false;
        for (int rank = 0; rank < candidates.size(); rank++) {
            Candidate candidate = candidates.get(rank);
            if (skipped.get(rank)) {
                continue;
            }
            try {
                byte[] data = encoder.encode(rank, candidate);
                if (part == RecordPart.KEY
                        || beginsWithClass
                        || rank == candidates.size() - 1
                        || !changesMeaning(rank, json, data, encoder, coerce, skipped)) {
                    return new Result(candidate.id(), data, keepsOldMeaning && candidate.id() != newest);
                }
                keepsOldMeaning = true;
            } catch (InvalidValue invalid) {
                reported = reported == null || candidate.id() == newest ? invalid : reported;
            }
        }
        throw Objects.requireNonNull(reported);
    }

    /** A JSON Schema stores JSON, so the data itself shows which fields are left out, and whether cells were converted differently. */
    private boolean changesMeaning(
            int rank, ByteBuffer json, byte[] data, Encoder encoder, boolean coerce, BitSet skipped) {
        boolean comparesData = coerce && isJson(rank);
        BitSet others = conflicts.computeIfAbsent(rank, this::findConflicts);
        JsonOutline value =
                others.isEmpty() ? JsonOutline.ANY : JsonOutline.of(isJson(rank) ? ByteBuffer.wrap(data) : json);
        for (int older = candidates.size() - 1; older > rank; older--) {
            boolean isConflict = others.get(older) && isConflict(candidates.get(older), candidates.get(rank), value);
            try {
                if ((isConflict || (comparesData && isJson(older))) && !skipped.get(older)) {
                    byte[] before = encoder.encode(older, candidates.get(older));
                    if (isConflict || !Arrays.equals(before, data)) {
                        return true;
                    }
                }
            } catch (InvalidValue rejected) {
                // no producer can have sent this JSON with that version
            }
        }
        if (!others.isEmpty()) {
            requireSameDefaults(rank, value, coerce && !comparesData);
        }
        return false;
    }

    /**
     * An open JSON Schema stores the cell of a column that it does not declare as unchecked text, so a row skips the versions that
     * lack a column which another one declares.
     */
    private BitSet lackingColumns(ByteBuffer json) {
        if (part == RecordPart.KEY || candidates.size() == 1 || !isJson(0)) {
            return NONE;
        }
        JsonOutline row = JsonOutline.of(json);
        BitSet lacking = new BitSet();
        for (int rank = 0; rank < candidates.size(); rank++) {
            lacking.set(rank, row.hasAnyOf(undeclared.computeIfAbsent(rank, this::findUndeclared)));
        }
        if (lacking.cardinality() == candidates.size()) {
            throw new InvalidValue("No single version declares all the columns of the row. Drop the column '"
                    + findUndeclared(0).stream()
                            .filter(name -> row.hasAnyOf(Set.of(name)))
                            .sorted()
                            .findFirst()
                            .orElseThrow()
                    + "', which the newest one lacks, or name a version or schema id.");
        }
        return lacking;
    }

    /** Which versions accept a value depends on all its fields, and must not decide the default of another one. */
    private void requireSameDefaults(int rank, JsonOutline value, boolean coerce) {
        Candidate newer = candidates.get(rank);
        conflicts.computeIfAbsent(rank, this::findConflicts).stream()
                .mapToObj(candidates::get)
                .flatMap(older -> catalog
                        .parsed(older.id())
                        .flatMap(before -> catalog.parsed(newer.id())
                                .flatMap(after -> after.changedDefault(before, path(older, newer), value, coerce)))
                        .stream())
                .findFirst()
                .ifPresent(field -> {
                    throw new InvalidValue(
                                    "Only a newer version accepts this value, and it has another default for '" + field
                                            + "' than similar values get. Name one version (withSchemaVersion in the SDK), or give the field.")
                            .suggest("valueVersion=latest", "valueSchemaId=" + newer.id());
                });
    }

    private Set<String> findUndeclared(int rank) {
        Set<String> paths = new HashSet<>();
        if (isJson(rank)) {
            IntStream.range(0, candidates.size()).forEach(other -> paths.addAll(propertyPaths(other)));
            propertyPaths(rank).forEach(paths::remove);
        }
        return Set.copyOf(paths);
    }

    private List<String> propertyPaths(int rank) {
        return catalog.parsed(candidates.get(rank).id())
                .map(ParsedSchema::propertyPaths)
                .orElse(List.of());
    }

    private boolean isJson(int rank) {
        return catalog.type(candidates.get(rank).id()).equals(Optional.of(SchemaType.JSON));
    }

    private BitSet findConflicts(int rank) {
        BitSet found = new BitSet();
        for (int older = rank + 1; older < candidates.size(); older++) {
            found.set(older, isConflict(candidates.get(older), candidates.get(rank), JsonOutline.ANY));
        }
        return found;
    }

    /** Nobody changes the schema language by accident, so a new one takes effect. */
    private boolean isConflict(Candidate older, Candidate newer, JsonOutline value) {
        try {
            return catalog.type(older.id()).equals(catalog.type(newer.id()))
                    && !(Objects.equals(older.message(), newer.message())
                            && catalog.parsed(older.id())
                                    .flatMap(before -> catalog.parsed(newer.id())
                                            .map(after -> after.keepsMeaningOf(
                                                    before, path(older, newer), newer.message(), value)))
                                    .orElse(true));
        } catch (InvalidValue olderLacksTheMessage) {
            return false;
        }
    }

    /** Only Avro has aliases, so other languages need no versions in between. */
    private VersionPath path(Candidate older, Candidate newer) {
        List<Version> needed = history.stream()
                .filter(version -> version.id() == older.id()
                        || version.id() == newer.id()
                        || (isAvro(newer.id()) && isAvro(version.id())))
                .toList();
        return new VersionTree(catalog, needed)
                .path(
                        older.id(),
                        needed.reversed().stream()
                                .filter(version -> version.id() == newer.id())
                                .findFirst()
                                .orElseThrow(() -> SchemaLookup.metadataBehind("schema " + newer.id())));
    }

    private boolean isAvro(int id) {
        return catalog.type(id).equals(Optional.of(SchemaType.AVRO));
    }
}
