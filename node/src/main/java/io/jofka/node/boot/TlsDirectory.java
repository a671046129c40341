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
final class TlsDirectory {
    private static final System.Logger LOGGER = System.getLogger(TlsDirectory.class.getName());
    /** How often to call {@link #reloadIfChanged}. */
    static final int RELOAD_SECONDS = 10;

    private static final List<Integer> WARNING_DAYS = List.of(0, 1, 7, 30);

    private final Path directory;
    private final int nodeId;
    private final InstantSource clock;
    private final ReloadableKeys keys;
    private Map<String, byte[]> used;
    private Map<String, byte[]> rejected = Map.of();
    private boolean isReported;
    private int warnedDays = Integer.MAX_VALUE;

    /** @throws StartFailure if the files cannot be used */
    TlsDirectory(String setting, Path directory, int nodeId, InstantSource clock) {
        this.directory = directory;
        this.nodeId = nodeId;
        this.clock = clock;
        try {
            if (!Files.isDirectory(directory)) {
                throw new StartFailure(setting + "=" + directory + " is not a directory.", null);
            }
            used = files();
            keys = new ReloadableKeys(KeyFiles.read(used, clock.instant()));
        } catch (IOException e) {
            throw new StartFailure(setting + "=" + directory + " cannot be read: " + TextFiles.describe(e), e);
        } catch (BadKeys e) {
            throw new StartFailure(setting + "=" + directory + ": " + e.getMessage() + ".", e);
        }
    }

    /** Empty if the setting names no folder. */
    static Optional<TlsDirectory> of(Settings settings, String setting) {
        return settings.text(setting).isEmpty()
                ? Optional.empty()
                : Optional.of(new TlsDirectory(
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
                found.put(name, Files.readAllBytes(directory.resolve(name)));
            } catch (NoSuchFileException missing) {
                // which files are required depends on the others
            }
        }
        return found;
    }

    /** Uses the files if they have changed. Call regularly, from one thread. */
    void reloadIfChanged(EventSink events) {
        try {
            Map<String, byte[]> found = files();
            if (!same(found, used)) {
                change(found, events);
            }
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.WARNING, "{0} cannot be read: {1}", directory, e.toString());
        }
        warnIfExpiring(events);
    }

    private void change(Map<String, byte[]> found, EventSink events) {
        try {
            NodeKeys next = KeyFiles.read(found, clock.instant());
            keys.replace(next);
            used = found;
            warnedDays = Integer.MAX_VALUE;
            String message = "Node " + nodeId + " uses a new certificate, valid until "
                    + next.certificate().getNotAfter().toInstant();
            LOGGER.log(System.Logger.Level.INFO, message);
            events.publish("certificate.replaced", message, Map.of("node", nodeId));
        } catch (BadKeys e) {
            reject(found, String.valueOf(e.getMessage()), events);
        }
    }

    /** Files are often replaced one by one, so invalid ones are reported only if the next check finds them unchanged. */
    private void reject(Map<String, byte[]> found, String reason, EventSink events) {
        if (!same(found, rejected)) {
            rejected = found;
            isReported = false;
        } else if (!isReported) {
            isReported = true;
            LOGGER.log(
                    System.Logger.Level.WARNING, "{0}: {1}; the node keeps its current certificate", directory, reason);
            events.publish(
                    "certificate.rejected",
                    "Node " + nodeId + " keeps its certificate: " + reason,
                    Map.of("node", nodeId));
        }
    }

    private void warnIfExpiring(EventSink events) {
        double left = daysLeft();
        for (int days : WARNING_DAYS) {
            if (left <= days && days < warnedDays) {
                warnedDays = days;
                String message = days == 0
                        ? "The certificate of node " + nodeId + " has expired"
                        : "The certificate of node " + nodeId + " expires in less than " + days
                                + (days == 1 ? " day" : " days");
                LOGGER.log(System.Logger.Level.WARNING, message);
                events.publish("certificate.expiring", message, Map.of("node", nodeId, "days", days));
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
