package io.jofka.node.backup.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.PushTarget;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the groups and queues of an {@link OldFolder}, and adds them to its manifest and its metadata. */
record OldReaders(Backup.Builder backup, List<MetadataRecord> records) {
    static Map<String, Optional<String>> entries(JsonNode configs) {
        return configs.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> Optional.of(entry.getValue().asText())));
    }

    void addGroups(JsonNode groups, JsonNode details) {
        Map<SavedProgress, String> metadata = new HashMap<>();
        details.path("offsets")
                .forEach(one -> metadata.put(
                        progress(one, one).build(), one.path("metadata").asText("")));
        for (JsonNode group : groups) {
            for (JsonNode offset : group.path("offsets")) {
                SavedProgress.Builder saved = progress(group, offset);
                backup.addGroups(saved.setMetadata(metadata.getOrDefault(saved.build(), "")));
            }
        }
        details.path("groups").forEach(this::addConfigs);
    }

    private static SavedProgress.Builder progress(JsonNode reader, JsonNode offset) {
        return SavedProgress.newBuilder()
                .setName(reader.path("name").asText())
                .setTopic(offset.path("topic").asText())
                .setPartition(offset.path("partition").asInt())
                .setOffset(offset.path("offset").asLong());
    }

    private void addConfigs(JsonNode reader) {
        records.add(new MetadataRecord.NodeConfig(
                NamedConfigs.GROUP.key(reader.path("name").asText()), entries(reader.path("configs"))));
    }

    void addQueue(JsonNode queue) {
        Definition.Builder definition = Definition.newBuilder().setFixedTopics(true);
        for (JsonNode offset : queue.path("offsets")) {
            SavedProgress.Builder saved = progress(queue, offset);
            of(saved, queue.path("open"))
                    .filter(page -> page.path("partition").asInt() == saved.getPartition())
                    .forEach(page -> saved.addOpen(ByteString.copyFrom(base64(page.path("open")))));
            if (saved.getPartition() == 0) {
                definition.addSourcesBuilder().setTopic(saved.getTopic());
                of(saved, queue.path("schedules")).forEach(schedules -> addSchedules(schedules, saved, definition));
            }
            backup.addQueues(saved);
        }
        JsonNode push = queue.path("push");
        if (push.isObject()) {
            PushTarget.Builder target = definition
                    .getPushBuilder()
                    .setUrl("//" + push.path("host").asText())
                    .setConcurrency(push.path("concurrency").asInt())
                    .setTimeoutMs(push.path("timeoutMs").asInt())
                    .setWholeRecord(push.path("body").asText().equals("record"))
                    .setWhere(push.path("where").asText(""));
            push.path("headerNames").forEach(name -> target.putHeaders(name.asText(), ""));
        }
        addConfigs(queue);
        records.add(QueueBackups.record(new QueueRef(queue.path("name").asText(), definition.build())));
    }

    private static Stream<JsonNode> of(SavedProgress.Builder saved, JsonNode items) {
        return items.valueStream().filter(item -> item.path("topic").asText().equals(saved.getTopic()));
    }

    private static void addSchedules(JsonNode schedules, SavedProgress.Builder saved, Definition.Builder definition) {
        schedules
                .path("progress")
                .forEach(one -> saved.putScheduledUntilMs(
                        one.path("name").asText(), one.path("untilMs").asLong()));
        try {
            // each topic has all deleted schedules
            definition.clearDeletedSchedules().mergeFrom(base64(schedules.path("definitions")));
        } catch (InvalidProtocolBufferException e) {
            throw BackupContext.rejection("The schedules of queue " + saved.getName() + " are damaged.");
        }
    }

    static byte[] base64(JsonNode text) {
        return Base64.getDecoder().decode(text.asText(""));
    }
}
