package io.jofka.node.boot;

import io.jofka.node.common.Disk;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.lab.FailureLab;
import io.jofka.node.lab.LabConfig;
import io.jofka.node.lab.LabService;
import io.jofka.node.live.events.EventLog;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Settings;
import io.jofka.node.storage.disk.SlowDisk;
import io.jofka.node.storage.log.DirectoryReplicaFiles;
import io.jofka.node.storage.log.LogDirectory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the failure lab from the settings. */
final class FailureLabFactory {
    private static final System.Logger LOGGER = System.getLogger(FailureLabFactory.class.getName());

    private FailureLabFactory() {}

    /** Null if the lab is disabled: the node then uses its network and disk directly. */
    static @Nullable FailureLab of(Settings settings, NodeContext node, Network net, EventLog events, NodeHost host) {
        if (!settings.flag("jofka.lab.enabled")) {
            return null;
        }
        LOGGER.log(System.Logger.Level.WARNING, "the failure lab is open: clients can disrupt and kill this node");
        LabConfig config = LabConfig.defaults(settings.text("jofka.lab.supervisor"));
        return new FailureLab(node, config, net, events.local(), host.processFaults());
    }

    /** Returns the disk itself, or one that the lab can slow down. */
    static Disk disk(@Nullable FailureLab lab, Disk disk) {
        return lab == null ? disk : new SlowDisk(disk, lab::diskDelayMs);
    }

    static Optional<LabService> service(@Nullable FailureLab lab, Platform platform, LogDirectory directory) {
        return Optional.ofNullable(lab)
                .map(parts ->
                        parts.lab(platform::nodeIds, platform.images()::current, new DirectoryReplicaFiles(directory)));
    }
}
