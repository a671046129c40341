package io.jofka.node.boot;

import io.jofka.node.peer.PeerAddress;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Gives the node typical work on both ports, with a group, a queue and a follower, and then stops it. The JVM's ahead-of-time
 * cache gets the classes and the method profiles of that work, so that later nodes load and compile them sooner.
 *
 * @param peer where other nodes would reach this one; empty for a single node
 */
record AotCacheTraining(TrainingClient client, Settings settings, Optional<PeerAddress> peer) implements Runnable {
    private static final String API = "/api/v1";
    private static final String CURL = "User-Agent: curl\r\nAccept: */*\r\n";
    private static final String TEXT = "{'value':'" + "0123456789".repeat(10) + "'}";
    private static final String JSON = "{'key':'k1','value':{'id':12,'items':['a',2.5],'paid':true}}";

    /** Repeats a request about so many times. */
    private interface Work {
        void run(int times) throws IOException;
    }

    @Override
    public void run() {
        try {
            train();
        } catch (IOException | RuntimeException e) {
            System.err.println("training: " + e);
            System.exit(1);
        }
        System.exit(0);
    }

    private void train() throws IOException {
        for (String topic : List.of("forced", "replicated", "jobs")) {
            create(topic, topic.equals("replicated") ? topic : "forced", 1);
        }
        client.call("PUT", API + "/queues/workers", "{'topics':['jobs']}");
        runGroupAndQueue(1);
        // most starts read a snapshot with H2
        client.call("POST", API + "/raft/snapshots", "");
        client.call("GET", "/health/ready", "");
        client.call("GET", "/metrics", "");
        List<Work> work = new ArrayList<>(List.of(this::runGroupAndQueue));
        work.addAll(Collections.nCopies(8, times -> client.post("forced", "", TEXT, times)));
        work.addAll(Collections.nCopies(4, times -> client.post("forced", CURL, JSON + "," + TEXT, times)));
        work.add(times -> client.post("replicated", CURL, JSON, times));
        work.add(times -> client.produceAndFetch("forced", times));
        Optional<EmbeddedServer> follower = peer.map(this::follower);
        try {
            if (follower.isPresent()) {
                var _ = follower.get().start();
                create("copied", "forced", 2);
                work.add(times -> client.post("copied", CURL, JSON + "," + TEXT, times));
                work.add(times -> client.produceAndFetch("copied", times));
            }
            repeat(work, settings.number("jofka.boot.train-time"));
        } finally {
            follower.ifPresent(node -> node.stop(false));
        }
    }

    private void create(String topic, String durability, int replicas) throws IOException {
        client.call(
                "POST",
                API + "/topics",
                "{'name':'%s','partitions':4,'replicationFactor':%s,'configs':{'durability':'%s'}}"
                        .formatted(topic, replicas, durability));
    }

    private EmbeddedServer follower(PeerAddress controller) {
        int id = settings.integer("server.node-id");
        return new EmbeddedServer(
                Map.of(
                        "server.node-id",
                        Integer.toString(id + 1),
                        "server.roles",
                        "broker",
                        "server.cluster.peers",
                        id + "@127.0.0.1:" + controller.port(),
                        "jofka.cluster.id",
                        settings.text("jofka.cluster.id"),
                        "jofka.data-dir",
                        settings.path("jofka.data-dir") + "-follower",
                        "server.port",
                        "0",
                        "jofka.kafka.port",
                        "0",
                        "jofka.peer.port",
                        "0"),
                InstantSource.system(),
                (what, cause) -> System.err.println("training: " + what + ": " + cause),
                System.err::println,
                () -> {});
    }

    /** Runs all work at the same time, and each at least once. */
    private static void repeat(List<Work> work, long durationMs) {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        work.stream()
                .map(one -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                do {
                                    one.run(durationMs == 0 ? 1 : 100);
                                } while (endNanos - System.nanoTime() > 0);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        Thread.ofPlatform().daemon()::start))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void runGroupAndQueue(int times) throws IOException {
        String member = API + "/groups/readers/members/one";
        String page = client.call("PUT", member, "{'topics':['jobs'],'autoOffsetReset':'earliest'}");
        for (int i = 0; i < Math.ceilDiv(times, 5); i++) {
            client.call("POST", API + "/topics/jobs/records", "{'records':[" + JSON + "]}");
            page = client.call("POST", member + "/poll", "{" + field("cursor", page) + ",'waitMs':0}");
            String job = client.call("POST", API + "/queues/workers/receive", "{'waitMs':20000}");
            client.call("POST", API + "/queues/workers/acknowledge", "{'acks':[{" + field("receipt", job) + "}]}");
            client.call("GET", API + "/topics/forced/records?from=earliest&maxRecords=20", "");
        }
    }

    /** The name and the string value of a member, as JSON. */
    private static String field(String name, String json) throws IOException {
        String start = "\"" + name + "\":\"";
        int at = json.indexOf(start);
        if (at < 0) {
            throw new IOException("a response has no " + name + ": " + json);
        }
        return json.substring(at, json.indexOf('"', at + start.length()) + 1);
    }
}
