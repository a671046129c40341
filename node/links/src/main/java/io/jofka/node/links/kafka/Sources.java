package io.jofka.node.links.kafka;

import io.jofka.node.links.proto.LinkRow;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Keeps one connection to the source of each link. After an error, it reads the link's file again. Thread-safe. */
public final class Sources implements AutoCloseable {
    private final Path directory;
    private final Map<String, SourceAdmin> connected = new ConcurrentHashMap<>();

    /** @param directory with a file of settings for each link */
    public Sources(Path directory) {
        this.directory = directory;
    }

    public Path directory() {
        return directory;
    }

    /** A connection that the caller closes, for a link that does not exist yet. */
    public SourceAdmin connect(String link) {
        return new SourceAdmin(directory, link);
    }

    /** @throws SourceException also if the source is not the cluster for which the link was created */
    public <T> T ask(LinkRow link, Function<SourceAdmin, T> question) {
        SourceAdmin source = connected.computeIfAbsent(link.getName(), this::connect);
        try {
            String clusterId = source.clusterId();
            if (!link.getSourceClusterId().equals(clusterId)) {
                throw SourceException.otherCluster(link.getSourceClusterId(), clusterId);
            }
            return question.apply(source);
        } catch (SourceException e) {
            if (connected.remove(link.getName(), source)) {
                source.close();
            }
            throw e;
        } catch (IllegalStateException e) {
            // Kafka's client throws this at once if another thread has closed it
            if (source.equals(connected.get(link.getName()))) {
                throw e;
            }
            throw new SourceException("The connection to the source was lost.");
        }
    }

    public void disconnect(String link) {
        Optional.ofNullable(connected.remove(link)).ifPresent(SourceAdmin::close);
    }

    @Override
    public void close() {
        connected.keySet().forEach(this::disconnect);
    }
}
