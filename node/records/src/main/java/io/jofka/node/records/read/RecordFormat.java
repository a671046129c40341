package io.jofka.node.records.read;

import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.VersionPin;

/**
 * How keys and values are represented. Bytes that do not match the requested format are returned as text if they are
 * valid UTF-8, otherwise as base64, so that no record can make a read fail.
 *
 * @param view how data that has a schema is shown
 * @param maxValueBytes longer values are truncated to a preview and marked; -1 for no limit
 * @param oneLine whether JSON values are written without line breaks, for NDJSON and event streams
 * @param withOrigin whether a dead letter says where it came from
 */
public record RecordFormat(
        Style key, Style value, JsonView view, int maxValueBytes, boolean oneLine, boolean withOrigin) {
    public RecordFormat(Style key, Style value, JsonView view, int maxValueBytes, boolean oneLine) {
        this(key, value, view, maxValueBytes, oneLine, false);
    }

    /** Representations of bytes. */
    public enum Style {
        /** Objects, arrays and data with a known schema as JSON, other text as a string, unless {@link TypeHeaders} say otherwise. */
        AUTO,
        /** Like {@link #AUTO}, but takes all data that begins like a schema id for one, and says why it does not decode. */
        SCHEMA,
        /** Any valid JSON value but null as JSON. */
        JSON,
        TEXT,
        BASE64
    }

    public static RecordFormat of(Parameters params, boolean oneLine) {
        Style both = style(params, "format", "auto");
        return new RecordFormat(
                params.has("keyFormat") ? style(params, "keyFormat", "auto") : both,
                params.has("valueFormat") ? style(params, "valueFormat", "auto") : both,
                view(params.choice("longs", "auto", "auto", "number", "string", "schema"))
                        .as(params.text("readerVersion")
                                .map(text -> VersionPin.ofParameter("readerVersion", text))
                                .orElse(VersionPin.AUTO)),
                params.integer("maxValueBytes", 0, Integer.MAX_VALUE, -1),
                oneLine,
                params.flag("origin").orElse(false));
    }

    /** For files, which are not parsed by a client of the API. */
    public RecordFormat withLongsAsNumbers() {
        return new RecordFormat(key, value, JsonView.PLAIN.as(view.version()), maxValueBytes, oneLine, withOrigin);
    }

    private static Style style(Parameters params, String name, String absent) {
        return style(params.choice(name, absent, "auto", "json", "text", "base64", "schema"));
    }

    static JsonView view(String longs) {
        return switch (longs) {
            case "string" -> JsonView.LONGS_AS_STRINGS;
            case "schema" -> new JsonView(null, JsonView.Longs.SCHEMA_STRINGS);
            case "number" -> JsonView.PLAIN;
            default -> JsonView.SAFE;
        };
    }

    static Style style(String name) {
        return switch (name) {
            case "json" -> Style.JSON;
            case "text" -> Style.TEXT;
            case "base64" -> Style.BASE64;
            case "schema" -> Style.SCHEMA;
            default -> Style.AUTO;
        };
    }
}
