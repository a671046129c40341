package io.jofka.node.boot;

import io.jofka.node.commandline.CommandLines;
import io.jofka.node.commandline.SettingArguments;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jofka raft recover}: makes a stopped node the only voter. Exit codes: 0 after a reset, otherwise 1. */
@Command(
        exitCodeOnInvalidInput = 1,
        customSynopsis = {
            "jofka raft recover [--accept-loss] [KEY=VALUE...]",
            "       jofka raft recover NODE [--accept-loss] [--dir=FOLDER]"
        },
        description = {
            "The last resort when half or more of the voters have lost their disks: makes this node the only voter.",
            "Stop all nodes first. Give it the settings of this node, as to 'up', or name a NODE of a cluster of 'up --nodes'.",
            "Each run says what to do next; docs/operate/lost-controllers.md has the steps."
        })
public final class RecoverCommand implements Callable<Integer> {
    /** The system property with this command as the operator has typed it, without its settings and {@code --accept-loss}. */
    public static final String TYPED = "launcher.recover";

    /** The system property with the command that starts all nodes, if there is one. */
    public static final String START = "launcher.start";

    private static final int CONNECT_MS = 2_000;

    @Option(names = "--accept-loss", description = "Resets the quorum. Without this option, nothing is changed.")
    boolean acceptsLoss;

    @Parameters(paramLabel = SettingArguments.LABEL, description = SettingArguments.DESCRIPTION)
    List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    private RecoverCommand() {}

    public static void main(String[] args) {
        Logger.getLogger("").setLevel(Level.OFF);
        System.exit(CommandLines.of(new RecoverCommand()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            SettingArguments.byKey(arguments).forEach(System::setProperty);
            recover(SettingsSources.read(ConfigProvider.getConfig()));
            return 0;
        } catch (RuntimeException | ExceptionInInitializerError failure) {
            System.err.println("jofka: the quorum was not reset. " + StartFailure.reason(failure));
            return 1;
        }
    }

    private void recover(Settings settings) {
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
        // as a decimal fraction, the index counts only between equal terms
        System.out.printf(
                Locale.ROOT,
                "Node %d has the metadata version %d.%012d%s. Topics: %s.%n",
                config.nodeId(),
                saved.term(),
                saved.index(),
                ofLog.isEmpty() ? ", in the copy beside its records" : "",
                image.topics().stream()
                        .filter(topic -> !topic.internal())
                        .map(TopicImage::name)
                        .sorted()
                        .toList());
        if (!acceptsLoss) {
            throw new StartFailure("""
                    That would lose later changes of the metadata, and the records and committed offsets that only lost disks had.
                    Next, run this command on every other node that still has data. Add --accept-loss on the one with the highest version:
                      %s --accept-loss""".formatted(typed()), null);
        }
        requireStopped(ClusterSettings.of(settings), image);
        AttemptFile file = AttemptFile.of(image.clusterId());
        int attempt = nextAttempt(image, file.read());
        // first, so that an interrupted recovery counts too
        boolean isInFile = file.write(attempt);
        EffectiveConfigs configs = new EffectiveConfigs(config.nodeId(), settings.brokerConfigs());
        if (ofLog.isEmpty()) {
            QuorumReset.replaceDirectory(config, image.clusterId(), new SecureRandomSource());
        }
        try (QuorumReset reset = new QuorumReset(config, new SystemClock(), new SecureRandomSource())) {
            reset.reset(
                    saved.term(),
                    saved.index(),
                    Stream.concat(
                                    RecoveryMargins.applyMargins(image, configs, attempt),
                                    RecoveredIds.skipIdsRecord(image, RecoveryMargins.factor(image, attempt)).stream())
                            .map(RecordCodec::bytes)
                            .iterator());
        }
        printNextSteps(config, attempt, isInFile ? "its metadata and " + file.path() : "its metadata");
    }

    private String typed() {
        return System.getProperty(TYPED, "jofka raft recover")
                + arguments.stream().map(word -> " " + ShellText.quote(word)).collect(Collectors.joining());
    }

    private void printNextSteps(RaftConfig config, int attempt, String counters) {
        String start = System.getProperty(START);
        System.out.printf(
                Locale.ROOT,
                """
                It is now the only voter. Its earlier files are in %s/before-recovery-*.
                This is recovery number %d of this cluster, according to %s.
                If this node's files come from a snapshot, that number may be too low. Repeat this command until it is higher than the number of every earlier recovery; otherwise offsets and ids are used twice.
                Next:
                  1. On every other node, also a replacement that has already run, move the folder 'metadata' out of the data directory. Keep 'log'.
                  2. Start all nodes%s
                  3. Run: %s node elect
                """,
                config.directory(),
                attempt,
                counters,
                start == null ? " as usual." : ": " + start,
                typed().replaceFirst(" raft recover.*", ""));
    }

    private static int nextAttempt(MetadataImage image, int onThisMachine) {
        int next = Math.max(RecoveryMargins.attempt(image), onThisMachine) + 1;
        if (next > RecoveryMargins.MAX_ATTEMPT) {
            throw new StartFailure(
                    "This would be recovery number " + next
                            + ", and no more ids can be skipped. Restore a backup into a new cluster.",
                    null);
        }
        return next;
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
