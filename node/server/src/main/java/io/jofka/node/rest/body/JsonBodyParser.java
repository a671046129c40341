package io.jofka.node.rest.body;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a JSON body into maps, lists and scalars. Strict: one document, no duplicate members, limited depth and
 * limited number length. Invalid input ends the request with 400 and the position of the fault.
 */
final class JsonBodyParser {
    /** Maximum length of a number in characters. */
    private static final int MAX_NUMBER = 64;

    private final JsonFactory json;

    JsonBodyParser(int maxDepth) {
        json = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(maxDepth)
                        .maxNumberLength(MAX_NUMBER)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .build();
    }

    /** Parses the bytes from {@code start} to {@code end}. */
    @Nullable
    Object read(byte[] bytes, int start, int end) {
        if (start == end) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST, "The request has no body, but the operation requires one.");
        }
        try (JsonParser parser = json.createParser(bytes, start, end - start)) {
            parser.nextToken();
            Object value = value(parser);
            if (parser.nextToken() != null) {
                throw malformed(parser, "unexpected content after the document");
            }
            return value;
        } catch (StreamConstraintsException e) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST, "The JSON is nested too deeply, or a number is too long.");
        } catch (JsonParseException e) {
            boolean twice = String.valueOf(e.getOriginalMessage()).startsWith("Duplicate field");
            throw at(e, twice ? "duplicate field" : "invalid JSON");
        } catch (JsonProcessingException e) {
            throw at(e, "invalid JSON");
        } catch (IOException e) {
            throw new ProblemException(Fault.MALFORMED_REQUEST, "The body is not valid UTF-8.");
        }
    }

    private static ProblemException at(JsonProcessingException e, String what) {
        if (e.getLocation() == null) {
            return new ProblemException(Fault.MALFORMED_REQUEST, "The body is malformed: " + what + ".");
        }
        return malformed(e.getLocation().getLineNr(), e.getLocation().getColumnNr(), what);
    }

    private static ProblemException malformed(JsonParser parser, String what) {
        return malformed(
                parser.currentLocation().getLineNr(), parser.currentLocation().getColumnNr(), what);
    }

    private static ProblemException malformed(int line, int column, String what) {
        String detail = "The body is malformed at line " + line + ", column " + column + ": " + what + ".";
        return new ProblemException(Problem.of(Fault.MALFORMED_REQUEST, detail));
    }

    private static @Nullable Object value(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw malformed(parser, "the document is empty");
        }
        return switch (token) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
                throw malformed(parser, "invalid JSON");
        };
    }

    private static Map<String, @Nullable Object> object(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            members.put(name, value(parser));
        }
        return members;
    }

    private static List<@Nullable Object> array(JsonParser parser) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(parser));
        }
        return items;
    }
}
