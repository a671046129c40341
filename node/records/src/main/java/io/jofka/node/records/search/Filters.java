package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.Swar;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.records.expression.ExpectedValue;
import io.jofka.node.records.expression.ExpressionFailure;
import io.jofka.node.records.expression.WhereExpression;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.records.read.Searches;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.JsonPath;
import io.jofka.node.rest.data.json.TextValues;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The filters of a request. A record must match all of them. They see data that has a schema as JSON. */
@SuppressWarnings("ByteBufferBackingArray") // decoded JSON has no array offset
final class Filters implements RecordFilter {
    private static final int MAX_TEXT = 4_096;
    private static final int MAX_KEPT_BYTES = 64 << 10;

    private final List<RecordFilter> all = new ArrayList<>();
    private final String topic;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final SearchBudget budget;
    private JsonOut json = new JsonOut(0);
    private final List<StoredText> storedTexts = new ArrayList<>(0);

    Filters(DataContext context, Searches.Request request, SearchBudget budget) {
        this.topic = request.topic().name();
        this.format = request.format();
        this.decoder = context.schemas().decoder(RecordWriter.mayDescribe());
        this.budget = budget;
        Parameters params = request.params();
        if (params.has("jsonPointer") != params.has("equals")) {
            throw ProblemException.parameter(
                    params.has("equals") ? "jsonPointer" : "equals", "jsonPointer and equals must be used together.");
        }
        params.text("valueContains", MAX_TEXT).ifPresent(text -> all.add(valueContains(text)));
        params.text("keyEquals").ifPresent(key -> all.add(keyEquals(context, key)));
        params.text("headerEquals").ifPresent(header -> all.add(headerEquals(header)));

        params.text("deadLetterOf", 249).ifPresent(origin -> all.add(deadLetterOf(origin)));
        params.text("jsonPointer")
                .ifPresent(pointer -> all.add(jsonEquals(
                        path(context, pointer),
                        new ExpectedValue(params.text("equals").orElseThrow()))));
        params.text("contains", MAX_TEXT).ifPresent(text -> all.add(contains(new CaseInsensitiveText(text))));
        params.text("where").ifPresent(expression -> all.add(new Where(expression)));
    }

    @Override
    public boolean beginBatch(BatchReader.Records records) {
        boolean mayMatch = storedTexts.isEmpty();
        for (int i = 0; i < storedTexts.size(); i++) {
            mayMatch |= storedTexts.get(i).beginBatch(records);
        }
        return mayMatch;
    }

    @Override
    public boolean accepts(int partition, BatchReader.Records record) {
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).accepts(partition, record)) {
                return false;
            }
        }
        return true;
    }

    private RecordFilter keyEquals(DataContext context, String key) {
        StoredKey stored = StoredKey.of(context, topic, key);
        byte[] text = utf8(key);
        JsonPath whole = path(context, "");
        Optional<Failure> mismatch = stored.mismatch(context, topic).map(Failure::new);
        return (partition, record) -> {
            if (stored.accepts(partition, record)) {
                return true;
            }
            ByteBuffer decoded = decode(RecordPart.KEY, record);
            if (decoded == null || whole.matches(decoded, text)) {
                return decoded != null;
            } else if (mismatch.isPresent()) {
                throw mismatch.get();
            }
            return false;
        };
    }

    private static RecordFilter headerEquals(String nameAndValue) {
        int colon = nameAndValue.indexOf(':');
        if (colon < 0) {
            throw ProblemException.parameter(
                    "headerEquals", "The value must have the form name:value, for example source:web.");
        }
        RecordHeader wanted = new RecordHeader(
                nameAndValue.substring(0, colon), ByteBuffer.wrap(utf8(nameAndValue.substring(colon + 1))));
        byte[] name = utf8(wanted.name());
        return (_, record) ->
                record.hasHeader(name) && record.record().headers().contains(wanted);
    }

    private static RecordFilter deadLetterOf(String topic) {
        return (_, at) -> DeadLetterOrigin.of(at.record().headers())
                .filter(origin -> origin.topic().equals(topic))
                .isPresent();
    }

    /** Searches for the text as given and in its composed (NFC) and decomposed (NFD) forms. */
    private RecordFilter valueContains(String wanted) {
        return Stream.of(wanted, TextValues.toNfc(wanted), Normalizer.normalize(wanted, Normalizer.Form.NFD))
                .distinct()
                .map(this::valueContainsSpelling)
                .reduce((one, other) ->
                        (partition, record) -> one.accepts(partition, record) || other.accepts(partition, record))
                .orElseThrow();
    }

    private RecordFilter valueContainsSpelling(String wanted) {
        byte[] text = utf8(wanted);
        StoredText stored = new StoredText(wanted);
        storedTexts.add(stored);
        boolean hasDigit = wanted.chars().anyMatch(Character::isDigit);
        JsonView view = new JsonView(null, format.view().longs());
        return (partition, record) -> {
            try {
                ByteBuffer decoded = decodeText(RecordPart.VALUE, record, view);
                if (decoded == null) {
                    return stored.accepts(partition, record)
                            || (stored.hasEscapes(record)
                                    && TextValues.matchesExpanded(
                                            storedValue(record), found -> found.contains(wanted)));
                }
                return Swar.indexOf(decoded.array(), decoded.position(), decoded.limit(), text) >= 0
                        || ((hasDigit || Swar.hasBackslash(decoded.array(), decoded.position(), decoded.limit()))
                                && TextValues.matchesExpanded(decoded, found -> found.contains(wanted)));
            } catch (Failure undecodable) {
                if (stored.accepts(partition, record)) {
                    return true;
                }
                throw undecodable;
            }
        };
    }

    private static ByteBuffer storedValue(BatchReader.Records record) {
        return record.data().slice(record.valueStart(), record.valueLength());
    }

    private RecordFilter contains(CaseInsensitiveText text) {
        return (_, at) -> {
            budget.acquireSlot();
            LogRecord record = at.record();
            if (record.headers().stream().anyMatch(header -> text.isIn(header.name()) || text.isIn(header.value()))) {
                return true;
            }
            Failure undecodable = null;
            for (RecordPart part : RecordPart.values()) {
                ByteBuffer decoded = null;
                try {
                    decoded = decodeText(part, at, format.view());
                } catch (Failure failure) {
                    undecodable = failure;
                }
                if (text.isIn(decoded != null ? decoded : part == RecordPart.KEY ? record.key() : record.value())) {
                    return true;
                }
            }
            if (undecodable != null) {
                throw undecodable;
            }
            return false;
        };
    }

    private RecordFilter jsonEquals(JsonPath path, ExpectedValue wanted) {
        Failure missing = new Failure("The value has nothing at the jsonPointer.");
        return (_, record) -> {
            if (record.valueLength() < 0) {
                return false;
            }
            ByteBuffer decoded = decode(RecordPart.VALUE, record, JsonView.COMPARABLE);
            ByteBuffer found = path.find(decoded == null ? storedValue(record) : decoded, decoded != null);
            if (found == null) {
                throw missing;
            }
            try {
                budget.acquireSlot();
                return wanted.matches(found, decoded != null);
            } catch (ExpressionFailure failure) {
                throw new Failure(String.valueOf(failure.getMessage()));
            }
        };
    }

    /** A class of its own, so that other searches load no class of CEL. */
    private final class Where implements RecordFilter {
        private final WhereExpression expression;

        Where(String text) {
            this.expression = WhereExpression.compile(text);
        }

        @Override
        public boolean accepts(int partition, BatchReader.Records at) {
            beginSlowStep();
            LogRecord record = at.record();
            try {
                return expression.matches(
                        partition, record, decoded(RecordPart.KEY, at, record), decoded(RecordPart.VALUE, at, record));
            } catch (ExpressionFailure failure) {
                throw new Failure(String.valueOf(failure.getMessage()));
            }
        }

        private @Nullable ByteBuffer decoded(RecordPart part, BatchReader.Records at, LogRecord record) {
            return expression.uses(part) && mayHaveSchema(part, at)
                    ? decode(part, record, expression.view(part))
                    : null;
        }
    }

    /** Decoding or evaluating one record can take a whole slice of time, and a lot of memory. */
    private void beginSlowStep() {
        if (json.array().length > MAX_KEPT_BYTES) {
            json = new JsonOut(0);
        }
        json.length(0);
        budget.acquireSlot();
    }

    /** For a search for text, which must not take encoded bytes for the whole truth. */
    private @Nullable ByteBuffer decodeText(RecordPart part, BatchReader.Records record, JsonView view) {
        ByteBuffer decoded = decode(part, record, view);
        if (decoded == null && mayHaveSchema(part, record) && decoder.hasSkippedId()) {
            throw new Failure(
                    "The " + part.text()
                            + " seems to begin with a schema id, but was not decoded. The schema may be unknown or hidden; format=schema shows why.");
        }
        return decoded;
    }

    private @Nullable ByteBuffer decode(RecordPart part, BatchReader.Records record) {
        return decode(part, record, JsonView.PLAIN);
    }

    private @Nullable ByteBuffer decode(RecordPart part, BatchReader.Records record, JsonView view) {
        if (!mayHaveSchema(part, record)) {
            return null;
        }
        beginSlowStep();
        return decode(part, record.record(), view);
    }

    /** Null if the key or value has no schema. */
    private @Nullable ByteBuffer decode(RecordPart part, LogRecord record, JsonView view) {
        boolean isKey = part == RecordPart.KEY;
        boolean anyId = (isKey ? format.key() : format.value()) == RecordFormat.Style.SCHEMA;
        int start = json.length();
        try {
            return decoder.decode(
                                    topic,
                                    part,
                                    record,
                                    anyId,
                                    view.as(format.view().version()),
                                    json)
                            == RecordDecoder.NO_SCHEMA
                    ? null
                    : ByteBuffer.wrap(json.array(), start, json.length() - start);
        } catch (InvalidValue invalid) {
            throw new Failure(
                    "The " + (isKey ? "key" : "value") + " cannot be decoded. " + RecordWriter.reason(invalid));
        }
    }

    /** The id of a schema is in a header, or follows a first byte of 0 or 1. */
    private static boolean mayHaveSchema(RecordPart part, BatchReader.Records record) {
        boolean isKey = part == RecordPart.KEY;
        int length = isKey ? record.keyLength() : record.valueLength();
        return (length > 0 && (record.data().get(isKey ? record.keyStart() : record.valueStart()) & ~1) == 0)
                || (length >= 0 && record.hasHeader(isKey ? StoredKey.SCHEMA_HEADER : StoredText.SCHEMA_HEADER));
    }

    private static JsonPath path(DataContext context, String pointer) {
        return JsonPath.parse(pointer, context.limits().maxJsonDepth())
                .orElseThrow(() -> ProblemException.parameter(
                        "jsonPointer", "The value must be a JSON pointer (RFC 6901), for example /a/0/b."));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
