package io.jofka.node.queues.rest;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.records.search.JsonKey;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.JsonPath;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiPredicate;

/** Selects the records with one key: its stored text, or the same JSON as it is stored or as its schema decodes it. For one request; blocks, and throws problems. */
final class KeyMatcher implements BiPredicate<TopicPartition, LogRecord> {
    static final int MAX_KEY = 4_096;

    private final Platform platform;
    private final RecordDecoder decoder;
    private final byte[] key;
    private final JsonPath whole;
    private final JsonKey sameJson;

    KeyMatcher(Platform platform, String key) {
        this.platform = platform;
        this.decoder = platform.data().schemas().decoder(RecordWriter.mayDescribe());
        this.key = key.getBytes(StandardCharsets.UTF_8);
        this.sameJson = new JsonKey(this.key);
        this.whole = JsonPath.parse("", platform.data().limits().maxJsonDepth()).orElseThrow();
    }

    @Override
    public boolean test(TopicPartition partition, LogRecord record) {
        if (record.key() == null) {
            return false;
        }
        String topic = platform.topicName(partition.topicId());
        byte[] stored = new byte[record.key().remaining()];
        record.key().duplicate().get(stored);
        JsonOut json = new JsonOut(0);
        try {
            return Arrays.equals(key, stored)
                    || sameJson.matches(stored, 0, stored.length)
                    || (decoder.decode(topic, RecordPart.KEY, record, false, JsonView.PLAIN, json)
                                    != RecordDecoder.NO_SCHEMA
                            && (whole.matches(ByteBuffer.wrap(json.array(), 0, json.length()), key)
                                    || sameJson.matches(json.array(), 0, json.length())));
        } catch (InvalidValue undecodable) {
            return false;
        }
    }
}
