package io.jofka.node.records.read;

import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The members of a body that set how much to read and in which format. */
public record ReadOptionFields(
        @Nullable Integer maxRecords,
        @Nullable Integer maxBytes,
        @Nullable Integer waitMs,
        @Nullable String isolation,
        @Nullable String format,
        @Nullable String keyFormat,
        @Nullable String valueFormat,
        @Nullable String longs,
        @Nullable String readerVersion,
        @Nullable Integer maxValueBytes) {
    private static final List<String> STYLES = List.of("auto", "json", "text", "base64", "schema");

    public ReadOptions options(DataLimits limits) {
        return new ReadOptions(
                BodyFields.integer("maxRecords", maxRecords, 1, limits.maxReadRecords(), ReadOptions.DEFAULT_RECORDS),
                BodyFields.integer("maxBytes", maxBytes, 1, limits.maxReadBytes(), ReadOptions.DEFAULT_BYTES),
                BodyFields.integer("waitMs", waitMs, 0, ReadOptions.MAX_WAIT_MS, 0),
                ReadOptions.isolation(
                        BodyFields.choice("isolation", isolation, List.of("readCommitted", "readUncommitted"))),
                "");
    }

    public RecordFormat recordFormat() {
        Style both = style("format", format);
        return new RecordFormat(
                keyFormat == null ? both : style("keyFormat", keyFormat),
                valueFormat == null ? both : style("valueFormat", valueFormat),
                RecordFormat.view(BodyFields.choice("longs", longs, List.of("auto", "number", "string", "schema")))
                        .as(version()),
                BodyFields.integer("maxValueBytes", maxValueBytes, 0, Integer.MAX_VALUE, -1),
                false);
    }

    private VersionPin version() {
        if (readerVersion == null) {
            return VersionPin.AUTO;
        }
        TopicConfigKeys.SCHEMA_VERSIONS.problem(readerVersion).ifPresent(rule -> {
            throw BodyFields.invalid("/readerVersion", "'readerVersion' " + rule + ".");
        });
        return VersionPin.of(readerVersion);
    }

    private static Style style(String name, @Nullable String given) {
        return RecordFormat.style(BodyFields.choice(name, given, STYLES));
    }
}
