package io.jofka.node.boot;

import io.helidon.config.Config;
import io.helidon.config.ConfigSources;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.lab.ProcessFaults;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.server.EmbeddedContainer;
import io.jofka.node.settings.Settings;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node on a plain web server, in a JVM that belongs to someone else. The module jofka-test calls the public members by
 * reflection from another class loader, so they use only types of the JDK. One thread must start and stop it.
 */
public final class EmbeddedServer {
    private static final int CHANGE_MS = 100;

    private final Map<String, String> given;
    private final NodeHost host;
    private volatile @Nullable NodeCore core;
    private @Nullable WebServer server;

    /**
     * The callbacks run on threads of the node, and must not wait for it to stop.
     *
     * @param settings the only source of settings
     * @param calendar the source of dates and timestamps
     * @param failed called after a fault with which the node must not serve any longer
     * @param abandoned called if {@link #stop} takes too long
     * @param killed called when the failure lab kills the node
     */
    public EmbeddedServer(
            Map<String, String> settings,
            InstantSource calendar,
            BiConsumer<String, Throwable> failed,
            Consumer<String> abandoned,
            Runnable killed) {
        this.given = Map.copyOf(settings);
        this.host = new Callbacks(new CalendarClock(calendar), failed, abandoned, ProcessFaults.ofEmbeddedNode(killed));
    }

    /**
     * Returns when the node serves all requests. Call {@link #stop} even if this fails.
     *
     * @return the REST address, the Kafka address, the id and the data folder
     * @throws IllegalStateException with the message for the operator
     */
    public List<String> start() {
        try {
            return open(settings());
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartFailure.reason(e), e);
        }
    }

    private Settings settings() {
        StraySettings strays = new StraySettings();
        given.keySet().stream().sorted().forEach(key -> strays.key(key, "the settings"));
        Settings settings = SettingsReader.read(
                key -> Optional.ofNullable(given.get(key)).filter(value -> !value.isEmpty()), given.keySet());
        if (!strays.faults().isEmpty()) {
            throw new Settings.BadSettings(strays.faults());
        }
        return settings.withWarnings(strays.warnings());
    }

    private List<String> open(Settings settings) {
        ShutdownLogging.filterEngine();
        NodeCore built = NodeFactory.create(settings, host);
        core = built;
        WebServerConfig.Builder builder = WebServer.builder()
                .config(Config.just(ConfigSources.create(given)).get("server"))
                .host(settings.text("server.address"))
                .port(settings.integer("server.port"))
                .shutdownHook(false);
        built.customise(builder);
        HttpRouting.Builder routing = HttpRouting.builder();
        EmbeddedContainer container = new EmbeddedContainer(Features.beans(), built.extensions());
        Runnable late = built.routes(routing, container.beans());
        container.addEndpoints(builder, routing);
        WebServer started = builder.routing(routing).build().start();
        server = started;
        List<Advertised> listeners = built.open(started.port());
        late.run();
        String ownHost = NodeConfigFactory.ownHost(settings);
        return List.of(
                built.scheme() + "://" + ReadyLine.localAddress(ownHost, listeners.get(0)),
                ReadyLine.localAddress(ownHost, listeners.get(1)),
                Integer.toString(settings.integer("server.node-id")),
                settings.path("jofka.data-dir").toString());
    }

    /** Whether the metadata of this started node shows the given nodes as active. If not, waits briefly for a change. */
    public boolean awaitActive(List<Integer> ids) throws InterruptedException {
        MetadataImages images = Objects.requireNonNull(core).images();
        ClusterImage image = images.current();
        boolean active = ids.stream()
                .allMatch(id -> image.node(id).filter(node -> !node.fenced()).isPresent());
        if (!active) {
            images.await(image.index() + 1, CHANGE_MS);
        }
        return active;
    }

    /**
     * Releases all that {@link #start} has opened.
     *
     * @param handOver whether to move leadership to other nodes first
     */
    public void stop(boolean handOver) {
        NodeCore built = core;
        if (built == null) {
            return;
        }
        built.leave(handOver);
        try {
            if (server != null) {
                server.stop();
            }
        } finally {
            built.close();
        }
    }

    private record CalendarClock(InstantSource calendar) implements Clock {
        @Override
        public long wallMs() {
            return calendar.millis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    }

    private record Callbacks(
            Clock clock, BiConsumer<String, Throwable> failed, Consumer<String> abandoned, ProcessFaults processFaults)
            implements NodeHost {
        @Override
        public void fail(String what, Throwable cause) {
            failed.accept(what, cause);
        }

        @Override
        public void abandon(String why) {
            abandoned.accept(why);
        }
    }
}
