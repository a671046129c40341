package io.jofka.node.registry.typed;

import com.google.common.base.Strings;
import io.jofka.api.fault.Fault;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.SchemaChoices;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Encodes the keys or the values that one request posts to a topic. Not thread-safe. */
final class PlainJsonEncoder implements RecordEncoder {
    private static final String SEPARATOR = "\n";

    private record SelectionState(VersionSelection rule, BitSet noted) {}

    private final SchemaLookup lookup;
    private final RejectionReporter rejections;
    private final TopicRule rule;
    private final Predicate<String> mayDescribe;
    private final SchemaChoices choices;
    private final PartCheck check;
    private final boolean isTyped;
    private final Map<String, SelectionState> byMessage = new HashMap<>();
    private final Map<Integer, TopicSchema> permitted = new HashMap<>();
    private @Nullable VersionSelection ofClass;
    private long stableSince = -1;

    PlainJsonEncoder(
            SchemaLookup lookup,
            RejectionReporter rejections,
            TopicRule rule,
            Predicate<String> mayDescribe,
            SchemaChoices choices) {
        this.lookup = lookup;
        this.rejections = rejections;
        this.rule = rule;
        this.mayDescribe = mayDescribe;
        this.choices = choices;
        this.check = new PartCheck(lookup, rule, () -> choices.catchUp(lookup::catchUp));
        this.isTyped = choices.isRetry()
                ? choices.get(choiceName()).isPresent()
                : rule.isTyped()
                        || (choices.usesSubjects()
                                && lookup.subjects(rule).newest.isPresent());
        if (isTyped) {
            choices.put(choiceName(), DEFAULT_SCHEMA);
        }
    }

    private String choiceName() {
        return rule.topic() + "-" + rule.part().text();
    }

    private String choiceName(String message) {
        return choiceName() + " " + message;
    }

    @Override
    public boolean isTyped() {
        return isTyped;
    }

    @Override
    public boolean isRequired() {
        return rule.isTyped();
    }

    @Override
    public Optional<Encoded> tryEncode(
            ByteBuffer json, int schemaId, @Nullable String message, boolean coerce, @Nullable ByteBuffer idHeader) {
        try {
            return Optional.of(encodeAndCheck(json, schemaId, message, coerce, idHeader));
        } catch (InvalidValue doesNotFit) {
            return Optional.empty();
        }
    }

    @Override
    public Columns columns(int schemaId, @Nullable String message) {
        return candidates(schemaId, message).stream()
                .map(candidate -> readable(candidate.id()).parsed().columns(candidate.message()))
                .reduce(Columns.NONE, Columns::or);
    }

    @Override
    public List<String> messages(int schemaId) {
        TopicSchema preferred = readable(candidates(schemaId, null).getFirst().id());
        return preferred.type == SchemaType.PROTOBUF ? preferred.parsed().recordNames() : List.of();
    }

    private List<VersionSelection.Candidate> candidates(int schemaId, @Nullable String message) {
        return schemaId != DEFAULT_SCHEMA
                ? List.of(new VersionSelection.Candidate(schemaId, message))
                : byMessage
                        .computeIfAbsent(Strings.nullToEmpty(message), this::newSelectionState)
                        .rule()
                        .candidates();
    }

    private TopicSchema readable(int id) {
        return permitted.computeIfAbsent(id, this::requireReadable);
    }

    @Override
    public boolean hasChangedSince(long index) {
        return stableSince > index;
    }

    @Override
    public Encoded encode(
            ByteBuffer json, int schemaId, @Nullable String message, boolean coerce, @Nullable ByteBuffer idHeader) {
        try {
            return encodeAndCheck(json, schemaId, message, coerce, idHeader);
        } catch (InvalidValue invalid) {
            throw reportRejection(invalid);
        }
    }

    @Override
    public Encoded encodeFor(ClassFields fields, ByteBuffer json, boolean coerce) {
        try {
            ofClass = ofClass == null ? classSelection(fields) : ofClass;
            Encoded encoded = withId(ofClass.select(json, (_, candidate) -> data(json, candidate, coerce), coerce));
            checkUnlessRetry(encoded.data(), null, true);
            return encoded;
        } catch (InvalidValue invalid) {
            throw reportRejection(invalid);
        }
    }

    private VersionSelection classSelection(ClassFields fields) {
        VersionSelection plain =
                byMessage.computeIfAbsent("", this::newSelectionState).rule();
        Version newest = lookup.catalog
                .latest(rule.subject())
                .orElseThrow(() -> SchemaLookup.metadataBehind("subject '" + rule.subject() + "'"));
        return plain.forClass(fields, readable(newest.id()).versions(), rule.version());
    }

    private Encoded withId(VersionSelection.Result chosen) {
        if (chosen.keepsOldMeaning()) {
            choices.setOlderSchema(chosen.id());
            rejections.reportOldVersion(rule.topic(), chosen.id());
        }
        return new Encoded(WireFormat.withId(chosen.id(), chosen.data(), chosen.data().length), null);
    }

    private Encoded encodeAndCheck(
            ByteBuffer json, int schemaId, @Nullable String message, boolean coerce, @Nullable ByteBuffer idHeader) {
        Encoded encoded;
        if (schemaId == DEFAULT_SCHEMA && idHeader == null) {
            encoded = withId(select(json, Objects.requireNonNullElse(message, ""), coerce));
        } else if (idHeader == null) {
            byte[] data = data(json, schemaId, message, coerce);
            encoded = new Encoded(WireFormat.withId(schemaId, data, data.length), null);
        } else {
            int id = schemaId == DEFAULT_SCHEMA ? check.schema(idHeader).id : schemaId;
            encoded = withHeader(readable(id), data(json, id, message, coerce), idHeader);
        }
        checkUnlessRetry(encoded.data(), encoded.idHeader(), true);
        return encoded;
    }

    /** Notes the candidates that have accepted a record. A retry that has only these makes the same choices. */
    private VersionSelection.Result select(ByteBuffer json, String message, boolean coerce) {
        SelectionState state = byMessage.computeIfAbsent(message, this::newSelectionState);
        return state.rule()
                .select(
                        json,
                        (rank, candidate) -> {
                            byte[] data = data(json, candidate, coerce);
                            if (!state.noted().get(rank) && !choices.isRetry()) {
                                state.noted().set(rank);
                                choices.put(
                                        choiceName(message)
                                                + SEPARATOR
                                                + candidate.id()
                                                + SEPARATOR
                                                + Objects.requireNonNullElse(candidate.message(), ""),
                                        rank);
                            }
                            return data;
                        },
                        coerce);
    }

    /** Throws the error of the last form if the version accepts none. */
    private byte[] data(ByteBuffer json, VersionSelection.Candidate candidate, boolean coerce) {
        List<FieldRules> forms = candidate.forms();
        for (int form = 0; ; form++) {
            try {
                return data(forms.get(form).apply(json), candidate.id(), candidate.message(), coerce);
            } catch (InvalidValue invalid) {
                if (form == forms.size() - 1) {
                    throw invalid;
                }
            }
        }
    }

    private byte[] data(ByteBuffer json, int id, @Nullable String message, boolean coerce) {
        TopicSchema schema = readable(id);
        if (message != null
                && schema.type != SchemaType.PROTOBUF
                && !schema.parsed().recordNames().contains(message)) {
            throw new InvalidValue("Schema " + id + " has no record named '" + Parameters.abbreviate(message) + "'.");
        }
        int from = json.arrayOffset() + json.position();
        return schema.parsed().fromJson(json.array(), from, from + json.remaining(), message, coerce);
    }

    @Override
    public void check(ByteBuffer data, @Nullable ByteBuffer idHeader) {
        try {
            checkUnlessRetry(data, idHeader, false);
        } catch (InvalidValue invalid) {
            throw reportRejection(invalid);
        }
    }

    /** Only the leader can decide on a retry, which may be stored already. */
    private void checkUnlessRetry(ByteBuffer data, @Nullable ByteBuffer idHeader, boolean isEncodedHere) {
        if (rule.isTyped() && !choices.isRetry()) {
            check.check(data, idHeader, isEncodedHere);
        }
    }

    private InvalidValue reportRejection(InvalidValue invalid) {
        if (check.hasMissed) {
            stableSince = lookup.changedIndex();
        }
        rejections.report(rule.topic(), 1, invalid.describe(rule.part()));
        return invalid;
    }

    /** Keeps the form of a record that was read, so that its key has the same bytes again. */
    private Encoded withHeader(TopicSchema schema, byte[] data, ByteBuffer given) {
        int start = WireFormat.payloadStart(data, schema.type);
        boolean isGuid = given.hasRemaining() && given.get(given.position()) == 1;
        ByteBuffer header = lookup.catalog
                .guid(schema.id)
                .filter(_ -> isGuid)
                .map(guid -> WireFormat.withGuid(guid, data, start))
                .orElseGet(() -> WireFormat.withId(schema.id, data, start));
        return new Encoded(ByteBuffer.wrap(data, start, data.length - start), header);
    }

    private TopicSchema requireReadable(int id) {
        TopicSchema schema = check.schema(WireFormat.withId(id, new byte[0], 0));
        if (!lookup.catalog.mayRead(id, mayDescribe)
                && !(choices.catchUp(lookup::catchUp) && lookup.catalog.mayRead(id, mayDescribe))) {
            throw new ProblemException(
                    Fault.FORBIDDEN, "Using schema " + id + " requires the right to describe one of its subjects.");
        }
        return schema;
    }

    /** What the first request with this idempotency key has used. Earlier builds noted a single id. */
    private List<VersionSelection.Candidate> earlierCandidates(String message) {
        return choices.get(choiceName(message))
                .map(id -> List.of(new VersionSelection.Candidate(id, Strings.emptyToNull(message))))
                .orElseGet(() -> choices.withPrefix(choiceName(message) + SEPARATOR).entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .map(entry -> entry.getKey().split(SEPARATOR, 2))
                        .map(parts -> new VersionSelection.Candidate(
                                Integer.parseInt(parts[0]), Strings.emptyToNull(parts[1])))
                        .toList());
    }

    private SelectionState newSelectionState(String recordName) {
        String member = rule.part().text();
        if (!isTyped) {
            throw new InvalidValue("A message requires the id of its schema, because schema." + member
                            + " of the topic is off.")
                    .suggest(member + "SchemaId");
        }
        List<VersionSelection.Candidate> earlier = choices.isRetry() ? earlierCandidates(recordName) : List.of();
        if (!earlier.isEmpty()) {
            return new SelectionState(
                    new VersionSelection(
                            lookup.catalog, rule.part(), earlier, lookup.catalog.versions(rule.subject(recordName))),
                    new BitSet());
        }
        if (!rule.hasOneSubject() && recordName.isEmpty()) {
            throw new InvalidValue(
                            "The subjects of the topic are named after records. Give the id of a schema, or the full name of the record as the message.")
                    .suggest(member + "SchemaId", member + "Message");
        }
        boolean isCurrent = choices.catchUp(lookup::catchUp);
        SchemaLookup.Subjects subjects = lookup.subjects(rule);
        stableSince = Math.max(stableSince, subjects.stableSince);
        VersionPin pin = choices.pin(rule.part()).orElse(rule.version());
        Optional<VersionSelection> selection = subjects.selection(pin, Strings.emptyToNull(recordName));
        if (selection.isEmpty()) {
            String quotedSubject = "'" + rule.subject(Parameters.abbreviate(recordName)) + "'";
            throw isCurrent
                    ? new InvalidValue("Subject " + quotedSubject + " has no version"
                            + (pin.number() > 0
                                    ? " " + pin.number() + ", which the request or schema." + member + ".version names."
                                    : ". Register a schema first."))
                    : SchemaLookup.metadataBehind("subject " + quotedSubject);
        }
        return new SelectionState(selection.get(), new BitSet());
    }
}
