package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The network of the simulated nodes: loses, delays, reorders, repeats, and can be cut in each direction. One thread. */
final class SimulatedLinks {
    /** One message in so many is held up. */
    private static final int STALLS = 200;

    private record Link(int from, int to) {}

    /** What the network asks of a node. */
    interface Host {
        boolean isUp();

        /** Milliseconds until a process that is stopped goes on; 0 for one that runs. */
        long pausedMs();
    }

    private final Timeline timeline;
    private final Map<Integer, Port> ports = new TreeMap<>();
    private final Set<Link> cut = new HashSet<>();
    private final Map<Link, Timeline.Lane> lanes = new HashMap<>();
    int lossPerMille;
    int delayMs = 1;
    /** What a connection that stalls holds up at most; 0 for connections that never do. */
    int stallMs;

    SimulatedLinks(Timeline timeline) {
        this.timeline = timeline;
    }

    Network of(int node, Host host) {
        Port port = new Port(node, host);
        ports.put(node, port);
        return port;
    }

    void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    void isolate(int node) {
        for (int other : ports.keySet()) {
            cut(node, other);
            cut(other, node);
        }
    }

    void heal() {
        cut.clear();
    }

    private Timeline.Lane lane(int from, int to) {
        return lanes.computeIfAbsent(new Link(from, to), link -> timeline.lane(1 + 100 * from + to));
    }

    private void carry(int from, int to, Runnable delivery) {
        Timeline.Lane lane = lane(from, to);
        if (lane.random.nextInt(1_000) < lossPerMille || cut.contains(new Link(from, to))) {
            return;
        }
        if (stallMs > 0 && lane.random.nextInt(STALLS) == 0) {
            lane.after(lane.random.nextInt(stallMs), delivery);
            return;
        }
        boolean late = lane.random.nextInt(50) == 0;
        lane.after(lane.random.nextInt(late ? 20 * delayMs : delayMs) + (late ? delayMs : 0), delivery);
    }

    private final class Port implements Network {
        private final int self;
        private final Host host;
        private final Map<Call, Handler> handlers = new HashMap<>();

        Port(int self, Host host) {
            this.self = self;
            this.host = host;
        }

        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            Port target = ports.get(node);
            if (!host.isUp() || target == null) {
                return response;
            }
            lane(self, node).after(timeoutMs, () -> response.completeExceptionally(new NoResponse("too late")));
            carry(self, node, () -> target.deliver(self, call, request, response));
            if (lane(self, node).random.nextInt(100) == 0) {
                carry(self, node, () -> target.deliver(self, call, request, response));
            }
            return response;
        }

        private void deliver(int from, Call call, byte[] request, CompletableFuture<byte[]> response) {
            if (!host.isUp()) {
                carry(self, from, () -> response.completeExceptionally(new PortClosed("node " + self + " is down")));
                return;
            }
            long pausedMs = host.pausedMs();
            if (pausedMs > 0) {
                lane(from, self).after(pausedMs, () -> deliver(from, call, request, response));
                return;
            }
            Handler handler = java.util.Objects.requireNonNull(handlers.get(call));
            var _ = handler.handle(from, request).whenComplete((bytes, failure) -> {
                if (host.isUp()) {
                    carry(
                            self,
                            from,
                            () -> response.completeAsync(
                                    () -> {
                                        if (failure != null) {
                                            throw new Rejected(String.valueOf(failure));
                                        }
                                        return bytes;
                                    },
                                    Runnable::run));
                }
            });
        }

        @Override
        public void serve(Call call, Handler handler) {
            handlers.put(call, handler);
        }
    }
}
