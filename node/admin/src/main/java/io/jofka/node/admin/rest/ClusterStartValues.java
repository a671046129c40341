package io.jofka.node.admin.rest;

import io.jofka.node.common.Network;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.server.Platform;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The configurations with which each node was started. They are not in the metadata, so only that node knows them. */
public final class ClusterStartValues {
    private static final Network.Call CALL = new Network.Call("START_VALUES", Network.Lane.CONTROL);
    private static final int TIMEOUT_MS = 3_000;

    private final Platform platform;

    public ClusterStartValues(Platform platform) {
        this.platform = platform;
        platform.net().serve(CALL, (_, _) -> CompletableFuture.completedFuture(encodeOwn()));
    }

    /** How the given node resolves configurations; empty if it does not answer. Blocks. */
    Optional<EffectiveConfigs> of(int node) {
        return of(platform, node);
    }

    /** See {@link #of(int)}. */
    public static Optional<EffectiveConfigs> of(Platform platform, int node) {
        if (node == platform.nodeId()) {
            return Optional.of(platform.metadata().configs());
        }
        return platform.net()
                .call(node, CALL, new byte[0], TIMEOUT_MS)
                .thenApply(bytes -> Optional.of(decode(node, bytes)))
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    private byte[] encodeOwn() {
        Properties values = new Properties();
        platform.metadata().configs().node(platform.images().current(), "").stream()
                .flatMap(config -> config.overridden().stream())
                .filter(setting -> setting.source() == EffectiveConfig.Source.STATIC)
                .forEach(setting -> values.setProperty(setting.name(), setting.value()));
        // the limits within which the values apply
        for (ConfigKey key : StartKeys.table().keys()) {
            values.setProperty(key.name(), platform.metadata().configs().startValue(key));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            values.store(bytes, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static EffectiveConfigs decode(int node, byte[] bytes) {
        Properties values = new Properties();
        try {
            values.load(new ByteArrayInputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new EffectiveConfigs(
                node, values.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, values::getProperty)));
    }
}
