package io.jofka.node.boot;

import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.consensus.QuorumReset;
import io.jofka.node.consensus.RaftConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.peer.PeerAddress;
import io.jofka.node.registry.machine.RecoveredIds;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;

/** {@code jofka raft recover}: makes a stopped node the only voter. Exit codes: 0 after a reset, otherwise 1. */
public final class RecoverCommand {
    private static final int CONNECT_MS = 2_000;

    private RecoverCommand() {}

    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        try {
            recover(SettingsSources.read(ConfigProvider.getConfig()), List.of(args));
        } catch (RuntimeException | ExceptionInInitializerError failure) {
            System.err.println("jofka: the quorum was not reset. " + StartFailure.reason(failure));
            System.exit(1);
        }
    }

    private static void recover(Settings settings, List<String> options) {
        RaftConfig config = NodeConfigFactory.raft(settings);
        Optional<MetadataCopy.Saved> copy = MetadataCopy.read(settings);
        Optional<MetadataCopy.Saved> ofLog = Optional.empty();
        try {
            ofLog = Optional.of(replay(config))
                    .filter(found ->
                            copy.isEmpty() || found.index() >= copy.get().index());
        } catch (RuntimeException unusable) {
            if (copy.isEmpty()) {
                throw unusable;
            }
        }
        MetadataCopy.Saved saved = ofLog.or(() -> copy).orElseThrow();
        MetadataImage image = saved.image();
        System.out.println("Node " + config.nodeId() + " has the metadata up to term " + saved.term() + ", index "
                + saved.index()
                + (ofLog.isEmpty() ? ", in the copy beside its records" : "") + ". Topics: "
                + image.topics().stream()
                        .filter(topic -> !topic.internal())
                        .map(TopicImage::name)
                        .sorted()
                        .toList() + ".");
        if (!options.contains("--accept-loss")) {
            throw new StartFailure(
                    "Later changes of the metadata would be lost, and so would the records and committed offsets that only lost disks had."
                            + " Compare all nodes that have a folder 'metadata' or 'log'."
                            + " Add --accept-loss and --attempt on the one with the highest term and, within it, index.",
                    null);
        }
        requireStopped(ClusterSettings.of(settings), image);
        int factor = marginFactor(options);
        EffectiveConfigs configs = new EffectiveConfigs(config.nodeId(), settings.brokerConfigs());
        if (ofLog.isEmpty()) {
            QuorumReset.replaceDirectory(config, image.clusterId(), new SecureRandomSource());
        }
        try (QuorumReset reset = new QuorumReset(config, new SystemClock(), new SecureRandomSource())) {
            reset.reset(
                    saved.term(),
                    saved.index(),
                    Stream.concat(
                                    RecoveryMargins.applyMargins(image, configs, factor),
                                    RecoveredIds.skipIdsRecord(image, factor).stream())
                            .map(RecordCodec::bytes)
                            .iterator());
        }
        System.out.println(
                "It is now the only voter; its earlier files are in " + config.directory() + "/before-recovery-*.");
        System.out.println(
                "Start it. On all other nodes, move the folder 'metadata' away, keep 'log', and start them.");
        System.out.println("Then run 'jofka node elect': until then, no partition has a leader.");

        System.out.println("No record expires until you end the recovery mode, as 'jofka node resilience' describes.");
    }

    /** The operator counts the attempts, since a backup has no record of them. The square leaves room for unclean elections after each earlier attempt. */
    private static int marginFactor(List<String> options) {
        return options.stream()
                .filter(option -> option.matches("--attempt=[1-9][0-9]?"))
                .map(option -> Integer.parseInt(option.substring(option.indexOf('=') + 1)))
                .map(attempt -> attempt * attempt)
                .findFirst()
                .orElseThrow(() -> new StartFailure(
                        "Add --attempt 1. If you have recovered from a copy of these files before, add --attempt 2, the next time 3, and so on up to 99,"
                                + " so that no offset or id of those recoveries is used again.",
                        null));
    }

    private static MetadataCopy.Saved replay(RaftConfig config) {
        try (QuorumReset reset = new QuorumReset(config, new SystemClock(), new SecureRandomSource())) {
            ImageReplay replay = new ImageReplay(MetadataImage.empty());
            reset.replay(entry -> replay.replay(RecordCodec.record(entry.bytes()), entry.index(), reset.term()));
            MetadataImage image = replay.image();
            if (image.clusterId().isEmpty()) {
                throw new StartFailure("This node has never received the metadata. Use another node.", null);
            }
            return new MetadataCopy.Saved(reset.term(), reset.index(), image);
        }
    }

    private static void requireStopped(ClusterSettings cluster, MetadataImage image) {
        Set<Integer> nodes = new TreeSet<>(cluster.voters());
        image.nodes().forEach(node -> nodes.add(node.id()));
        nodes.removeIf(node -> PeerNetworkFactory.address(cluster, Optional.of(image), node)
                .filter(RecoverCommand::listens)
                .isEmpty());
        if (!nodes.isEmpty()) {
            throw new StartFailure("Stop all nodes first; these are running: " + nodes + ".", null);
        }
    }

    private static boolean listens(PeerAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MS);
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }
}
