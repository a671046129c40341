package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import io.jofka.node.common.EventSink;
import io.jofka.node.settings.Settings;
import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.KeyFiles;
import io.jofka.node.tls.NodeKeys;
import io.jofka.node.tls.ReloadableKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a node's keys equal to the files in {@code jofka.tls.dir}. Files that cannot be used change nothing. Also
 * reports certificates that expire soon.
 */
final class TlsFolder {
    private static final System.Logger LOGGER = System.getLogger(TlsFolder.class.getName());
    /** How often to call {@link #look}. */
    static final int LOOK_SECONDS = 10;

    private static final List<Integer> WARNING_DAYS = List.of(0, 1, 7, 30);

    private final Path folder;
    private final int nodeId;
    private final InstantSource clock;
    private final ReloadableKeys keys;
    private Map<String, byte[]> used;
    private Map<String, byte[]> rejected = Map.of();
    private boolean isReported;
    private int warnedDays = Integer.MAX_VALUE;

    /** @throws StartFailure if the files cannot be used */
    TlsFolder(String setting, Path folder, int nodeId, InstantSource clock) {
        this.folder = folder;
        this.nodeId = nodeId;
        this.clock = clock;
        try {
            if (!Files.isDirectory(folder)) {
                throw new StartFailure(setting + "=" + folder + " is not a directory.", null);
            }
            used = files();
            keys = new ReloadableKeys(KeyFiles.read(used, clock.instant()));
        } catch (IOException e) {
            throw new StartFailure(setting + "=" + folder + " cannot be read: " + TextFiles.describe(e), e);
        } catch (BadKeys e) {
            throw new StartFailure(setting + "=" + folder + ": " + e.getMessage() + ".", e);
        }
    }

    /** Empty if the setting names no folder. */
    static Optional<TlsFolder> of(Settings settings, String setting) {
        return settings.text(setting).isEmpty()
                ? Optional.empty()
                : Optional.of(new TlsFolder(
                        setting, settings.path(setting), settings.integer("server.node-id"), InstantSource.system()));
    }

    ReloadableKeys keys() {
        return keys;
    }

    /** Days until the certificate expires. */
    double daysLeft() {
        Instant end = keys.keys().certificate().getNotAfter().toInstant();
        return Duration.between(clock.instant(), end).toMinutes() / (24 * 60.0);
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> found = new HashMap<>();
        for (String name : KeyFiles.NAMES) {
            try {
                found.put(name, Files.readAllBytes(folder.resolve(name)));
            } catch (NoSuchFileException missing) {
                // which files are required depends on the others
            }
        }
        return found;
    }

    /** Uses the files if they have changed. Call regularly, from one thread. */
    void look(EventSink events) {
        try {
            Map<String, byte[]> found = files();
            if (!same(found, used)) {
                change(found, events);
            }
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.WARNING, "{0} cannot be read: {1}", folder, e.toString());
        }
        warn(events);
    }

    private void change(Map<String, byte[]> found, EventSink events) {
        try {
            NodeKeys next = KeyFiles.read(found, clock.instant());
            keys.replace(next);
            used = found;
            warnedDays = Integer.MAX_VALUE;
            String sentence = "Node " + nodeId + " uses a new certificate, valid until "
                    + next.certificate().getNotAfter().toInstant();
            LOGGER.log(System.Logger.Level.INFO, sentence);
            events.publish("certificate.replaced", sentence, Map.of("node", nodeId));
        } catch (BadKeys e) {
            reject(found, String.valueOf(e.getMessage()), events);
        }
    }

    /** Files are often replaced one by one, so only those that stay as they are count as a mistake. */
    private void reject(Map<String, byte[]> found, String reason, EventSink events) {
        if (!same(found, rejected)) {
            rejected = found;
            isReported = false;
        } else if (!isReported) {
            isReported = true;
            LOGGER.log(System.Logger.Level.WARNING, "{0}: {1}; the node keeps its current certificate", folder, reason);
            events.publish(
                    "certificate.rejected",
                    "Node " + nodeId + " keeps its certificate: " + reason,
                    Map.of("node", nodeId));
        }
    }

    private void warn(EventSink events) {
        double left = daysLeft();
        for (int days : WARNING_DAYS) {
            if (left <= days && days < warnedDays) {
                warnedDays = days;
                String sentence = days == 0
                        ? "The certificate of node " + nodeId + " has expired"
                        : "The certificate of node " + nodeId + " expires in less than " + days
                                + (days == 1 ? " day" : " days");
                LOGGER.log(System.Logger.Level.WARNING, sentence);
                events.publish("certificate.expiring", sentence, Map.of("node", nodeId, "days", days));
                return;
            }
        }
    }

    private static boolean same(Map<String, byte[]> files, Map<String, byte[]> others) {
        return files.keySet().equals(others.keySet())
                && files.entrySet().stream()
                        .allMatch(file -> Arrays.equals(file.getValue(), others.get(file.getKey())));
    }
}
