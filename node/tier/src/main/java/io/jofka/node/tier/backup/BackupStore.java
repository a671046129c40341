package io.jofka.node.tier.backup;

import io.jofka.api.model.BackupInfo;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups of one generation. Blocks. */
public record BackupStore(ObjectStore store, String generation) {
    /** Endings of the objects that store what a verification has found. */
    public static final String VERIFIED = ".verified";

    public static final String DAMAGED = ".damaged";

    private static final Frame<Backup> FRAME = new Frame<>(0x4A54424B, Backup.parser());
    private static final Pattern KEY = Pattern.compile(".*/(\\d{15})-(scheduled|requested)\\.metadata");

    /** @param state complete, verified or damaged */
    public record Listed(String key, long timeMs, boolean isScheduled, long bytes, String state) {}

    /** Newest first. */
    public List<Listed> list() {
        NavigableMap<String, Long> sizes = new VerifiedReads(store).sizes(generation + "/backups/");
        List<Listed> all = new ArrayList<>();
        sizes.descendingMap().forEach((key, bytes) -> {
            Matcher name = KEY.matcher(key);
            if (name.matches()) {
                String state = sizes.containsKey(key + DAMAGED)
                        ? "damaged"
                        : sizes.containsKey(key + VERIFIED) ? "verified" : "complete";
                all.add(new Listed(
                        key, Long.parseLong(name.group(1)), name.group(2).equals("scheduled"), bytes, state));
            }
        });
        return all;
    }

    /** Empty if its manifest is missing or damaged. */
    public Optional<Backup> read(Listed backup) {
        return new VerifiedReads(store)
                .read(
                        backup.key(),
                        0,
                        Math.clamp(backup.bytes(), 1, Integer.MAX_VALUE),
                        bytes -> FRAME.decode(backup.key(), bytes),
                        _ -> {})
                .join();
    }

    Listed write(long timeMs, boolean isScheduled, Backup backup) {
        String key = String.format(
                Locale.ROOT,
                "%s/backups/%015d-%s.metadata",
                generation,
                timeMs,
                isScheduled ? "scheduled" : "requested");
        byte[] bytes = FRAME.encode(backup);
        store.put(key, ObjectStore.Content.of(bytes)).join();
        return new Listed(key, timeMs, isScheduled, bytes.length, "complete");
    }

    void delete(Listed backup) {
        for (String ending : backup.state().equals("complete") ? List.of("") : List.of("", VERIFIED, DAMAGED)) {
            store.delete(backup.key() + ending).join();
        }
    }

    public String chunkDirectory() {
        return generation + "/chunks/";
    }

    public String key(Chunk chunk) {
        return chunkDirectory() + HexFormat.of().toHexDigits(chunk.getRandom());
    }

    /** Exists if a verification has found the chunk or tiered object with this random part damaged. */
    public String damageMarker(long random) {
        return chunkDirectory() + HexFormat.of().toHexDigits(random) + DAMAGED;
    }

    public BackupInfo info(Listed listed, Backup backup, List<String> damage) {
        List<String> all =
                Stream.concat(backup.getDamageList().stream(), damage.stream()).toList();
        return new BackupInfo(
                generation,
                Instant.ofEpochMilli(listed.timeMs()),
                listed.isScheduled(),
                all.isEmpty() ? listed.state() : "damaged",
                backup.getMetadata().getTopics(),
                allLogs(backup).mapToLong(BackupStore::bytes).sum(),
                backup.getAddedBytes(),
                all,
                List.copyOf(backup.getNotesList()));
    }

    /** The saved logs of topics and of idempotency keys. */
    public static Stream<SavedLog> allLogs(Backup backup) {
        return Stream.concat(backup.getLogsList().stream(), backup.getKeysList().stream());
    }

    public static long bytes(SavedLog log) {
        return bytes(log.getChunksList())
                + log.getTiered().getObjectsList().stream()
                        .mapToLong(DataObject::getBatchBytes)
                        .sum();
    }

    static long bytes(List<Chunk> chunks) {
        return chunks.stream().mapToLong(Chunk::getBytes).sum();
    }
}
