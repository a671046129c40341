package io.jofka.tests.harness;

import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;

/**
 * An embedded node that can crash as a process does. All its traffic passes relays, and all its writes are in a journal.
 * A kill first closes the relays and then ends the journal, so nobody hears of anything that the journal lacks. The node
 * then stops unobserved, and its folder is built again from the journal.
 */
public final class CrashableNode implements TestNode {
    private final int id;
    private final Links links;
    private final NodeDisk disk;
    private final InstantSource calendar;
    private final EmbeddedTestNode node;
    private final Rest api;
    private volatile boolean isKilled;
    private volatile CompletableFuture<?> ended = CompletableFuture.completedFuture(true);

    CrashableNode(NodeOptions options, Links links, NodeDisk disk, InstantSource calendar) {
        this.id = Integer.parseInt(options.properties().getOrDefault("server.node-id", "1"));
        this.links = links;
        this.disk = disk;
        this.calendar = calendar;
        disk.watchThisJvm();
        links.plugIn(id);
        node = new EmbeddedTestNode(options, calendar);
        api = new Rest(rest());
    }

    @Override
    public NodeOptions options() {
        return node.options();
    }

    @Override
    public URI rest() {
        return URI.create(node.rest().getScheme() + "://" + front("jofka.rest.advertised-port"));
    }

    @Override
    public Rest api() {
        return api;
    }

    @Override
    public String kafka() {
        return front("jofka.kafka.advertised-port");
    }

    private String front(String setting) {
        return "127.0.0.1:" + options().properties().get(setting);
    }

    @Override
    public boolean alive() {
        return !isKilled && node.alive();
    }

    @Override
    public void stop() {
        if (!isKilled) {
            node.stop();
        }
    }

    @Override
    public synchronized void kill() {
        if (isKilled) {
            return;
        }
        isKilled = true;
        links.unplug(id, disk::endJournal);
        ended = CompletableFuture.runAsync(
                () -> {
                    try {
                        node.stopWithoutHandover();
                    } finally {
                        disk.rewindToKill();
                    }
                },
                task -> Thread.ofPlatform().daemon().name("killed-" + id).start(task));
    }

    /** Returns when the folder of a killed node is as the kill has left it. */
    void awaitEnd() {
        ended.join();
    }

    @Override
    public TestNode again() {
        awaitEnd();
        return new CrashableNode(options(), links, disk, calendar);
    }

    @Override
    public Path logFile() {
        return node.logFile();
    }

    @Override
    public void close() {
        awaitEnd();
        disk.endJournal();
        node.close();
    }
}
