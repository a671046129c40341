package io.jofka.tests.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A process that reads a topic to its end without a group, and prints records, bytes, seconds, its own processor seconds
 * and the mean latency of a fetch in milliseconds. Uses the settings of
 * Kafka's ConsumerPerformance. usage: AssignConsumer TOPIC PARTITIONS SETTING=VALUE...
 */
public final class AssignConsumer {
    private AssignConsumer() {}

    public static void main(String[] args) {
        List<TopicPartition> all = IntStream.range(0, Integer.parseInt(args[1]))
                .mapToObj(partition -> new TopicPartition(args[0], partition))
                .toList();
        Map<String, Object> settings = new HashMap<>(Map.of(
                "enable.auto.commit",
                false,
                "receive.buffer.bytes",
                2 << 20,
                "max.partition.fetch.bytes",
                1 << 20,
                "check.crcs",
                false));
        for (String setting : List.of(args).subList(2, args.length)) {
            int equals = setting.indexOf('=');
            settings.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            long end = consumer.endOffsets(all).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            long records = 0;
            long bytes = 0;
            long cpuBefore = cpuNanos();
            long started = System.nanoTime();
            while (records < end) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    records++;
                    bytes += record.serializedValueSize();
                }
                if (System.nanoTime() - started > 240_000_000_000L) {
                    throw new IllegalStateException("only " + records + " of " + end);
                }
            }
            double seconds = (System.nanoTime() - started) / 1e9;
            double cpu = (cpuNanos() - cpuBefore) / 1e9;
            System.out.println(records + "\t" + bytes + "\t" + seconds + "\t" + cpu + "\t" + fetchLatencyMs(consumer));
        }
    }

    private static long cpuNanos() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    private static Object fetchLatencyMs(KafkaConsumer<?, ?> consumer) {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("fetch-latency-avg"))
                .map(metric -> metric.getValue().metricValue())
                .findFirst()
                .orElseThrow();
    }
}
