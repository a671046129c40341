package io.jofka.node.boot;

import io.jofka.node.backup.BackupSettings;
import io.jofka.node.boot.ShutdownSequence.Component;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.TierSettings;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/** The first steps of every start: checks the settings, creates the data folder and assembles the node. */
final class NodeFactory {
    private static final System.Logger LOGGER = System.getLogger(NodeFactory.class.getName());

    private NodeFactory() {}

    /** Throws {@link StartFailure} or {@link Settings.BadSettings}, and then leaves no thread or open file. */
    static NodeCore create(Settings settings, NodeHost host) {
        NodeAddresses addresses = NodeAddresses.of(settings, ThisMachine.real());
        StartChecks.run(settings, addresses)
                .forEach(warning -> LOGGER.log(System.Logger.Level.WARNING, "Setting: " + warning));
        ListenAddress.requireFree(settings.text("server.address"), settings.integer("server.port"));
        Path data = settings.path("jofka.data-dir");
        LOGGER.log(
                System.Logger.Level.INFO,
                "Jofka {0}, data in {1}, non-default settings: {2}",
                Version.text(),
                data,
                settings.changed().isEmpty() ? "none" : String.join(", ", settings.changed()));
        // jofka-test keeps the properties that an embedded node sets from its host
        TierSettings.systemProperties(settings, BackupSettings.URLS, System.getProperties())
                .forEach(System::setProperty);
        DataDirectory.create(data);
        NodeCore core = assemble(settings, addresses, host);
        DataDirectory.protect(data);
        return core;
    }

    private static NodeCore assemble(Settings settings, NodeAddresses addresses, NodeHost host) {
        Deque<Component> components = new ArrayDeque<>();
        try {
            return new NodeCore(settings, addresses, host, components::push);
        } catch (RuntimeException e) {
            try (ShutdownSequence stop = ShutdownSequence.of(host)) {
                stop.steps(components);
            }
            throw e instanceof StartFailure ? e : new StartFailure(String.valueOf(e.getMessage()), e);
        }
    }
}
