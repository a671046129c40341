package io.jofka.sdk.json;

import io.jofka.api.fault.Problem;
import io.jofka.sdk.error.DataException;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.jr.ob.JSON;
import tools.jackson.jr.ob.JacksonJrExtension;
import tools.jackson.jr.ob.api.ExtensionContext;
import tools.jackson.jr.ob.api.ReaderWriterProvider;
import tools.jackson.jr.ob.api.ValueReader;
import tools.jackson.jr.ob.api.ValueWriter;
import tools.jackson.jr.ob.impl.JSONReader;
import tools.jackson.jr.ob.impl.JSONWriter;

/**
 * Binds the records of the contract with Jackson jr. Unlike Jackson's databind, it works beside every version of Jackson's
 * annotations, and does not change which library {@code Serde.json} finds in an application.
 */
final class Binding extends ReaderWriterProvider {
    /** Responses contain the values of users, whose size only the nodes limit. */
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(Json.MAX_DEPTH)
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE)
            .build();

    static final JSON JACKSON = JSON.builder(
                    JsonFactory.builder().streamReadConstraints(LIMITS).build())
            .enable(JSON.Feature.WRITE_NULL_PROPERTIES)
            .disable(
                    JSON.Feature.HANDLE_JAVA_BEANS,
                    JSON.Feature.USE_DEFERRED_MAPS,
                    JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS)
            .register(new JacksonJrExtension() {
                @Override
                protected void register(ExtensionContext context) {
                    context.appendProvider(new Binding());
                }
            })
            .build();

    static <T> T read(String text, Class<?> type, Function<JsonParser, @Nullable T> read) {
        try (JsonParser parser = new Numbers(JACKSON.createParser(text))) {
            T value = read.apply(parser);
            if (value == null || parser.nextToken() != null) {
                throw new DataException("A response is not one " + type.getSimpleName() + ".", null);
            }
            return value;
        } catch (JacksonException | DateTimeException | IllegalArgumentException e) {
            throw new DataException("A response is not a valid " + type.getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public @Nullable ValueReader findValueReader(JSONReader context, Class<?> type) {
        return type != Instant.class && type != Problem.class
                ? null
                : new ValueReader(type) {
                    @Override
                    public @Nullable Object read(JSONReader reader, JsonParser parser) {
                        Object tree = reader.readValue();
                        return tree == null
                                ? null
                                : type == Instant.class
                                        ? Instant.parse(tree.toString())
                                        : Problems.read(Json.members(tree));
                    }
                };
    }

    @Override
    public @Nullable ValueWriter findValueWriter(JSONWriter context, Class<?> type) {
        return type.isRecord() ? new RecordWriter(type) : null;
    }

    /** Leaves out null, as the contract requires. Jackson jr would do that in maps too, and take {@code isr()} for a getter of "r". */
    private record RecordWriter(Class<?> valueType) implements ValueWriter {
        @Override
        public void writeValue(JSONWriter writer, JsonGenerator out, Object whole) {
            out.writeStartObject();
            for (RecordComponent component : valueType.getRecordComponents()) {
                try {
                    Object member = component.getAccessor().invoke(whole);
                    if (member != null) {
                        out.writeName(component.getName());
                        writer.writeValue(member);
                    }
                } catch (ReflectiveOperationException e) {
                    throw new IllegalArgumentException(valueType + " cannot be serialized", e);
                }
            }
            out.writeEndObject();
        }
    }

    /** Makes an integer without a declared type a {@code Long}, and takes no text for 0. */
    private static final class Numbers extends JsonParserDelegate {
        Numbers(JsonParser parser) {
            super(parser);
        }

        @Override
        public NumberType getNumberType() {
            return super.getNumberType() == NumberType.INT ? NumberType.LONG : super.getNumberType();
        }

        @Override
        public int getValueAsInt() {
            return hasToken(JsonToken.VALUE_NULL) ? 0 : getIntValue();
        }

        @Override
        public long getValueAsLong() {
            return hasToken(JsonToken.VALUE_NULL) ? 0 : getLongValue();
        }
    }
}
