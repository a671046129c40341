package io.jofka.tests.bench;

import io.jofka.tests.harness.ProcessFigures;
import io.jofka.tests.harness.Server;
import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A named server, and the settings of the topics created on it. The same server may have several names.
 *
 * @param replicas replication factor of the topics created here
 * @param topicConfigs configurations of the topics created here
 * @param login settings with which Kafka clients connect, besides the address
 */
record BenchTarget(
        String name,
        Server server,
        Optional<URI> rest,
        int replicas,
        Map<String, String> topicConfigs,
        Map<String, String> login) {
    /** The topic configuration with which Kafka flushes before it acknowledges. */
    static final Map<String, String> FLUSHING_KAFKA = Map.of("flush.messages", "1");

    private static final AtomicInteger COUNT = new AtomicInteger();

    /** Settings of Kafka clients. */
    Map<String, Object> client() {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", server.kafka());
        return settings;
    }

    /** Creates a topic with a unique name. */
    String createTopic(int partitions) {
        String topic = "bench-" + COUNT.incrementAndGet();
        admin(admin -> admin.createTopics(
                        List.of(new NewTopic(topic, partitions, (short) replicas).configs(topicConfigs)))
                .all()
                .get());
        return topic;
    }

    void deleteTopic(String topic) {
        admin(admin -> admin.deleteTopics(List.of(topic)).all().get());
    }

    /** Processor time of all its processes together. */
    double cpuSeconds() {
        return cpuByProcess().stream().mapToDouble(Double::doubleValue).sum();
    }

    List<Double> cpuByProcess() {
        return server.pids().stream()
                .map(pid -> ProcessFigures.of(pid).cpuSeconds())
                .toList();
    }

    /** Resident memory of all its processes together. */
    double residentMiB() {
        return server.pids().stream()
                .mapToDouble(pid -> ProcessFigures.of(pid).residentMiB())
                .sum();
    }

    interface Work {
        void with(Admin admin) throws ExecutionException, InterruptedException;
    }

    void admin(Work work) {
        try (Admin admin = Admin.create(client())) {
            work.with(admin);
        } catch (ExecutionException e) {
            throw new IllegalStateException(name + ": " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns a quantile (0.5, 0.99) of sorted values. */
    static double quantile(long[] sorted, double share) {
        return sorted[(int) Math.min(sorted.length - 1L, (long) (sorted.length * share))];
    }

    static long[] sorted(long[] values) {
        long[] copy = values.clone();
        Arrays.sort(copy);
        return copy;
    }

    /** The name under which a build is measured with a durability. */
    static String nameOf(String build, String durability) {
        return durability.equals("forced") ? build + "-forced" : build;
    }

    /** The first target of each server. */
    static List<BenchTarget> onePerServer(List<BenchTarget> targets) {
        Set<Server> seen = new HashSet<>();
        return targets.stream().filter(target -> seen.add(target.server())).toList();
    }
}
