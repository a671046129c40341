package io.jofka.sdk.produce;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.json.Json;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What the leader of a partition does with sequences (KIP-98), and what it answers. Its records are numbers. */
final class SimulatedLeader {
    private final List<Integer> log = new ArrayList<>();
    private final Map<Integer, Long> remembered = new HashMap<>();
    private int epoch = -1;
    private int next;

    List<Integer> log() {
        return log;
    }

    HttpResponse take(ByteBuffer bytes) {
        BatchReader batch = BatchReader.of(bytes, 0, InflationLimits.defaults());
        BatchHeader header = batch.header();
        if (header.producerEpoch() < epoch) {
            return rejected(Fault.FENCED_PRODUCER);
        }
        if (header.producerEpoch() > epoch) {
            if (header.baseSequence() != 0) {
                return rejected(Fault.SEQUENCE_GAP);
            }
            epoch = header.producerEpoch();
            next = 0;
            remembered.clear();
        }
        Long before = remembered.get(header.baseSequence());
        if (before != null) {
            return stored(before);
        }
        if (header.baseSequence() != next) {
            return rejected(Fault.SEQUENCE_GAP);
        }
        long base = log.size();
        batch.forEach(record -> {
            ByteBuffer value = Objects.requireNonNull(record.value());
            log.add(value.getInt(value.position()));
        });
        remembered.put(next, base);
        next += header.recordCount();
        return stored(base);
    }

    private static HttpResponse stored(long baseOffset) {
        return new HttpResponse(
                200, name -> Optional.empty(), Json.write(Map.of("partition", 0, "baseOffset", baseOffset)));
    }

    static HttpResponse rejected(Fault fault) {
        Map<String, Object> problem = Map.of(
                "type",
                "/problems/" + fault.slug(),
                "status",
                fault.status(),
                "code",
                fault.name(),
                "detail",
                "as a leader says it",
                "retriable",
                fault.retriable());
        return new HttpResponse(fault.status(), name -> Optional.of("application/problem+json"), Json.write(problem));
    }
}
