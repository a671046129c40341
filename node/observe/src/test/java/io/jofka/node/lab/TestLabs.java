package io.jofka.node.lab;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.Network;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.LocalNet;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Labs of nodes in one process, whose processes stay unharmed. */
public final class TestLabs implements AutoCloseable {
    final SimulatedClock clock = new SimulatedClock();
    final Queue<String> events = new ConcurrentLinkedQueue<>();
    final Queue<String> signals = new ConcurrentLinkedQueue<>();
    final LocalNet network = new LocalNet();

    /** Nodes that stand still, with the requests that were sent to them. */
    final Map<Integer, List<byte[]>> halted = new ConcurrentHashMap<>();

    volatile Runnable onEvent = () -> {};
    private final Map<Integer, FailureLab> parts = new HashMap<>();
    final List<TopicImage> topics = new CopyOnWriteArrayList<>();
    private final Map<Integer, LabService> services = new HashMap<>();
    private final Map<Integer, ReplicaKit> logs = new HashMap<>();
    private final List<Integer> ids;
    private final String supervisor;

    TestLabs(String supervisor, Integer... ids) {
        this.ids = List.of(ids);
        this.supervisor = supervisor;
        this.ids.forEach(id -> parts.put(id, make(id, new PatientNetwork(network.of(id), halted))));
        this.ids.forEach(id -> services.put(id, service(parts(id), id, this.ids)));
    }

    /** The lab of a node that has no other to talk to, though the others are registered. */
    public static LabService ofOne(int self, List<Integer> members) {
        TestLabs labs = new TestLabs("");
        return labs.service(labs.make(self, new NoNetwork()), self, members);
    }

    private FailureLab make(int id, Network net) {
        EventSink published = (type, message, _) -> {
            events.add(id + " " + type + " " + message);
            onEvent.run();
        };
        ProcessFaults process = new ProcessFaults() {
            @Override
            public void kill() {
                signals.add("kill " + id);
            }

            @Override
            public void pause(long ttlMs) {
                signals.add("pause " + id + " " + ttlMs);
            }

            @Override
            public void resumed() {
                signals.add("resumed " + id);
            }
        };
        return new FailureLab(
                SimulatedContext.of(id, clock, published), LabConfig.defaults(supervisor), net, published, process);
    }

    LabService lab(int id) {
        return java.util.Objects.requireNonNull(services.get(id));
    }

    private LabService service(FailureLab lab, int id, List<Integer> members) {
        return lab.lab(() -> members, () -> new Image(topics), logs(id).files());
    }

    ReplicaKit logs(int id) {
        return logs.computeIfAbsent(id, _ -> new ReplicaKit());
    }

    /** Waits long for the answers of other labs, which would otherwise count as silent on a slow machine. */
    private record PatientNetwork(Network net, Map<Integer, List<byte[]>> halted) implements Network {
        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            List<byte[]> unread = halted.get(node);
            if (unread != null) {
                unread.add(request);
                return CompletableFuture.failedFuture(new NoResponse("node " + node + " did not answer in time"));
            }
            return net.call(node, call, request, Math.max(timeoutMs, 60_000));
        }

        @Override
        public void serve(Call call, Handler handler) {
            net.serve(call, handler);
        }
    }

    private record Image(List<TopicImage> topics) implements BareImage {
        @Override
        public long index() {
            return 1;
        }
    }

    FailureLab parts(int id) {
        return java.util.Objects.requireNonNull(parts.get(id));
    }

    @Override
    public void close() {
        parts.values().forEach(FailureLab::close);
    }
}
