package io.jofka.tests.bench;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A process with many producers at their default settings, which take turns to send records. Prints the seconds until
 * all are acknowledged. usage: ManyProducers TOPIC PRODUCERS RECORDS SIZE SETTING=VALUE...
 */
public final class ManyProducers {
    /** The buffer of one producer; here all share it, so that the records in flight do not grow with their number. */
    private static final int BUFFER_BYTES = 32 << 20;

    private ManyProducers() {}

    public static void main(String[] args) {
        String topic = args[0];
        int count = Integer.parseInt(args[1]);
        List<byte[]> values = Payloads.lines(Integer.parseInt(args[3]), 2_000).stream()
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .toList();
        Map<String, Object> settings = new HashMap<>(Map.of("buffer.memory", BUFFER_BYTES / count));
        for (String setting : List.of(args).subList(4, args.length)) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        List<KafkaProducer<byte[], byte[]>> producers = Stream.generate(
                        () -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()))
                .limit(count)
                .toList();
        producers.forEach(producer -> producer.partitionsFor(topic));
        AtomicReference<@Nullable Exception> failed = new AtomicReference<>();
        long started = System.nanoTime();
        for (int i = Integer.parseInt(args[2]); i > 0; i--) {
            // a batch at a time, as a busy producer sends them
            var _ = producers
                    .get(i / 16 % count)
                    .send(
                            new ProducerRecord<>(topic, values.get(i % values.size())),
                            (_, failure) -> failed.compareAndSet(null, failure));
        }
        producers.forEach(KafkaProducer::flush);
        double seconds = (System.nanoTime() - started) / 1e9;
        producers.forEach(KafkaProducer::close);
        if (failed.get() != null) {
            throw new IllegalStateException(failed.get());
        }
        System.out.println(seconds);
    }
}
