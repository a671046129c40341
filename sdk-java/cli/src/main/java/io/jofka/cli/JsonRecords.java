package io.jofka.cli;

import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Records as {@code consume}, REST and {@code kcat -J} print them. */
final class JsonRecords implements RecordInput {
    private final String topic;
    private final JsonSplitter texts;
    private final Consumer<String> notes;
    /** Records of a page that is being read. */
    private final Deque<String> page = new ArrayDeque<>();

    JsonRecords(String topic, InputStream in, Consumer<String> notes) {
        this.topic = topic;
        this.texts = new JsonSplitter(in, true);
        this.notes = notes;
    }

    @Override
    public @Nullable InputRecord next() throws IOException {
        while (true) {
            String json = page.isEmpty() ? texts.next() : page.removeFirst();
            if (json == null) {
                return null;
            }
            Map<String, String> members = JsonLine.members(json);
            if (!members.containsKey("records") && !members.containsKey("cursor")) {
                InputRecord read = JsonLine.read(topic, members);
                return texts.isBytewise() ? new InputRecord(withBytes(read.record()), read.sourceTopic()) : read;
            }
            if (members.containsKey("problem")
                    || members.containsKey("unavailable")
                    || "false".equals(members.get("atEnd"))) {
                notes.accept("the dump ends before the end of its topic");
            }
            String records = members.getOrDefault("records", "[]");
            if (!records.startsWith("[")
                    || (!members.containsKey("records")
                            && !members.containsKey("atEnd")
                            && !members.containsKey("problem"))) {
                throw new IllegalArgumentException(
                        "this is neither a record nor a page of records; " + JsonLine.AS_VALUES);
            }
            page.addAll(Json.rawItems(records));
        }
    }

    private static ProducerRecord<byte[], byte[]> withBytes(ProducerRecord<byte[], byte[]> read) {
        return new ProducerRecord<>(
                read.topic(),
                read.partition(),
                read.timestamp(),
                bytes(read.key()),
                bytes(read.value()),
                read.headers().stream()
                        .map(header -> new Header(
                                new String(header.name().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                                bytes(header.value())))
                        .toList());
    }

    private static byte @Nullable [] bytes(byte @Nullable [] characters) {
        return characters == null
                ? null
                : new String(characters, StandardCharsets.UTF_8).getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public long line() {
        return texts.line();
    }
}
