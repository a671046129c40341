package io.jofka.tests.product.model;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What was sent to a compacted topic with schemas. It knows nothing of their versions. A repeated post may be stored twice. */
public final class TypedFacts {
    /** A record as a reader has got it. The values of its fields are text. */
    public record Seen(String key, int partition, long offset, Map<String, String> fields) {}

    /** @param backupsBefore how many backups were made before the acknowledgement */
    private record Acknowledged(Seen record, int backupsBefore) {}

    private final Map<String, Acknowledged> byId = new LinkedHashMap<>();
    private final Map<String, Integer> partitions = new HashMap<>();
    private final Map<String, String> keyBytes = new HashMap<>();

    /** @param record with the field {@code id} */
    public void acknowledge(Seen record, int backupsBefore) {
        byId.put(id(record), new Acknowledged(record, backupsBefore));
        checkPartition(record.key(), record.partition());
    }

    private static String id(Seen record) {
        return record.fields().getOrDefault("id", "");
    }

    public void checkPartition(String key, int partition) {
        int first = partitions.computeIfAbsent(key, _ -> partition);
        Rule.MEANING.check(
                first == partition, () -> "the key " + key + " has moved from partition " + first + " to " + partition);
    }

    public void checkKeyBytes(String key, String base64) {
        String first = keyBytes.computeIfAbsent(key, _ -> base64);
        Rule.MEANING.check(
                first.equals(base64), () -> "the key " + key + " is stored as " + first + " and as " + base64);
    }

    /** Checks all records of a topic, which must have what was acknowledged before the backup with this index. */
    public void checkComplete(List<Seen> read, int backup) {
        for (Seen seen : read) {
            Acknowledged sent = byId.get(id(seen));
            if (sent == null) {
                throw Rule.MEANING.violation("nobody has sent " + seen);
            }
            checkPartition(seen.key(), seen.partition());
            Rule.MEANING.check(
                    seen.key().equals(sent.record().key())
                            && sent.record().fields().entrySet().stream()
                                    .allMatch(field -> isSame(
                                            field.getValue(), seen.fields().getOrDefault(field.getKey(), ""))),
                    () -> sent.record() + " is read as " + seen);
        }
        byId.values().stream()
                .filter(sent -> sent.backupsBefore() <= backup)
                .map(Acknowledged::record)
                .forEach(sent -> Rule.LOST.check(
                        read.stream()
                                .anyMatch(seen -> seen.key().equals(sent.key())
                                        && (seen.offset() > sent.offset()
                                                || (seen.offset() == sent.offset() && id(seen).equals(id(sent))))),
                        () -> "neither " + sent + " nor a later record with its key is in " + read));
    }

    private static boolean isSame(String sent, String read) {
        String number = "\\d+(\\.\\d+)?(E\\d+)?";
        return (sent.matches(number) && read.matches(number))
                ? new BigDecimal(sent).compareTo(new BigDecimal(read)) == 0
                : sent.equals(read);
    }
}
