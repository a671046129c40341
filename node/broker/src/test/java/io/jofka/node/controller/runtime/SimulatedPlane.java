package io.jofka.node.controller.runtime;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.StaleEpochs;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The metadata side of one life of a simulated node, wired as {@link MetadataPlane} wires it: the same classes, with the
 * time, the network and the threads of a simulation. One thread.
 */
public final class SimulatedPlane {
    private static final long MS = 1_000_000;
    private static final int HEARTBEAT_MS = 50;
    private static final int SESSION_MS = 300;
    private static final int BALANCE_MS = 400;
    /** The delays after which a controller that accepts stale epochs is told a proposal again. */
    private static final List<Integer> STALE_MS = List.of(50, 100, 200, 300, 400, 600, 800);
    /** A connection that is silent for so long is given up. */
    private static final int MAX_MS = 250;

    /** Runs something after some nanoseconds, unless this life of the node is over by then. */
    public interface Life {
        void after(long nanos, Runnable what);
    }

    /** @param snapshotBytes bytes of records after which a snapshot is taken */
    public record Setup(int snapshotBytes, List<FeatureRules> features) {}

    private final int self;
    private final UUID incarnation;
    private final MetadataLog log;
    private final Life life;
    private final LocalMetadataImages images = new LocalMetadataImages();
    private final ControllerLoop loop;
    private final CommandSubmitter submitter;
    private final NodeRegistration registration;
    private final IsrChanges isrChanges;
    private final Heartbeats heartbeats;
    private final Decommissioning decommissioning;
    private boolean acceptsStaleEpochs;
    private boolean turns;
    private int ticks;
    private boolean pulse;

    public SimulatedPlane(
            int self, UUID incarnation, MetadataLog log, Network net, Clock clock, Life life, Setup setup) {
        this.self = self;
        this.incarnation = incarnation;
        this.log = log;
        this.life = life;
        MetadataMachine machine =
                new MetadataMachine(MetadataLimits.defaults(), new EffectiveConfigs(self, Map.of()), setup.features());
        loop = new ControllerLoop(
                self,
                1_000,
                log,
                machine,
                new MetadataOutputs(
                        images,
                        new SimulatedSnapshots(log, setup.snapshotBytes()),
                        new MetadataEvents((type, message, details) -> {})),
                clock,
                (what, cause) -> {
                    throw new AssertionError(what, cause);
                });
        Network waking = new Waking(net);
        submitter = new CommandSubmitter(self, false, loop, images, waking, clock, this::later);
        registration = new NodeRegistration(submitter, images, clock, this::later);
        isrChanges = new IsrChanges(submitter, new Incarnation(self, incarnation));
        heartbeats = new Heartbeats(
                new Incarnation(self, incarnation),
                loop,
                images,
                waking,
                clock,
                new HeartbeatConfig(HEARTBEAT_MS, SESSION_MS, BALANCE_MS),
                () -> pulse);
        images.setContactSupplier(heartbeats::contact);
        decommissioning = new Decommissioning(self, loop, images, clock);
    }

    /**
     * Opens the log; the node registers when a controller leads.
     *
     * @param skips called when a checkpoint takes the place of records that this life was not told
     */
    public void start(NodeImage node, Consumer<MetadataImage> registered, Runnable skips) {
        log.start(new Told(skips));
        heartbeats.setWakeUp(() -> life.after(MS / 20, this::tick));
        tick();
        turnAgain();
        var _ = loop.firstLeader()
                .thenRun(() -> later(0, () -> {
                    pulse = true;
                    tick();
                    var _ = registration
                            .register(node)
                            .thenRun(() -> later(0, () -> registered.accept(images.image())));
                }));
    }

    /** Breaks it, to see that it is found. */
    public void acceptStaleEpochs() {
        acceptsStaleEpochs = true;
    }

    /** As {@link MetadataPlane#ready}. */
    public void ready(BooleanSupplier serves) {
        heartbeats.ready(serves);
    }

    /** As {@link MetadataPlane#leave}. */
    public void leave() {
        pulse = false;
        order(new FenceNode(self, incarnation, true), _ -> {});
    }

    /** What an operator asks of this node. */
    public <A> void order(MetadataCommand<A> command, Consumer<A> done) {
        var _ = submitter.submit(command, false, 2_000).thenAccept(reply -> {
            if (reply instanceof ControllerReply.Done<A> answered) {
                done.accept(answered.response());
            }
        });
        wake();
    }

    public IsrChanges isrChanges() {
        return isrChanges;
    }

    public MetadataImages images() {
        return images;
    }

    public MetadataImage image() {
        return images.image();
    }

    // ---------------------------------------------------------------- threads

    private void later(long ms, Runnable task) {
        life.after(ms * MS + MS / 10, () -> {
            task.run();
            wake();
        });
    }

    /** As the thread of {@link MetadataPlane}. */
    private void tick() {
        int tick = ++ticks;
        int nextMs = heartbeats.tick();
        decommissioning.tick();
        life.after(nextMs * MS, () -> {
            if (ticks == tick) {
                tick();
            }
        });
    }

    private void turnAgain() {
        turn();
        life.after(HEARTBEAT_MS * MS / 5, this::turnAgain);
    }

    /** The loop's thread has something to do. */
    private void wake() {
        if (!turns) {
            turns = true;
            life.after(MS / 20, () -> {
                turns = false;
                turn();
            });
        }
    }

    private void turn() {
        try {
            loop.runOnce(0);
        } catch (InterruptedException e) {
            throw new AssertionError("there is nobody to interrupt", e);
        }
    }

    private final class Told implements MetadataLog.Listener {
        private final Runnable skips;

        Told(Runnable skips) {
            this.skips = skips;
        }

        @Override
        public void loaded(long index, int term, Iterator<byte[]> records) {
            if (images.image().index() >= 0 && index > images.image().index()) {
                skips.run();
            }
            loop.loaded(index, term, records);
            wake();
        }

        @Override
        public void committed(int term, List<MetadataLog.Committed> records) {
            loop.committed(term, records);
            wake();
        }

        @Override
        public void leader(int nodeId, int term) {
            loop.leader(nodeId, term);
            wake();
        }

        @Override
        public void failed(Throwable fault) {
            loop.failed(fault);
        }
    }

    /** What comes from other nodes may give the loop something to do. */
    private final class Waking implements Network {
        private final Network net;

        Waking(Network net) {
            this.net = net;
        }

        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            return net.call(node, call, request, Math.min(timeoutMs, MAX_MS));
        }

        @Override
        public void serve(Call call, Handler handler) {
            net.serve(call, (from, request) -> {
                CompletableFuture<byte[]> response = handler.handle(from, request);
                if (acceptsStaleEpochs && call.equals(Call.COMMAND)) {
                    for (int delayMs : STALE_MS) {
                        later(delayMs, () -> {
                            var _ = handler.handle(from, StaleEpochs.renewed(request, images.image()));
                        });
                    }
                }
                wake();
                return response;
            });
        }
    }
}
