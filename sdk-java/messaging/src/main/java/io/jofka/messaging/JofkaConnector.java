package io.jofka.messaging;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.reactivestreams.Publisher;

/**
 * The connector {@code jofka}. An incoming channel reads topics as a member of a group, and commits only what has been
 * acknowledged. An outgoing channel acknowledges a message when its record is stored. docs/use/frameworks.md lists the
 * attributes. Thread-safe.
 */
@ApplicationScoped
@Connector(JofkaConnector.NAME)
public class JofkaConnector implements IncomingConnectorFactory, OutgoingConnectorFactory {
    public static final String NAME = "jofka";

    /** Before the implementation of messaging cancels its streams, so that messages in progress can finish. */
    private static final int STOP_PRIORITY = 40;

    private final Map<String, JofkaClient> clients = new ConcurrentHashMap<>();
    private final List<IncomingChannel> incoming = new CopyOnWriteArrayList<>();
    private final List<OutgoingChannel> outgoing = new CopyOnWriteArrayList<>();
    private final Map<String, Throwable> failures = new ConcurrentHashMap<>();

    @Override
    public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
        ChannelConfig channel = new ChannelConfig(config);
        IncomingChannel.Settings settings = IncomingChannel.Settings.of(channel);
        JofkaClient client = client(channel);
        Publisher<Message<?>> publisher = subscriber -> {
            IncomingChannel reader =
                    new IncomingChannel(client, settings, subscriber, why -> failures.put(settings.name(), why));
            failures.remove(settings.name());
            incoming.removeIf(IncomingChannel::hasEnded);
            incoming.add(reader);
            reader.start();
        };
        return ReactiveStreams.fromPublisher(publisher);
    }

    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        ChannelConfig channel = new ChannelConfig(config);
        OutgoingChannel writer =
                new OutgoingChannel(client(channel), channel, why -> failures.put(channel.name(), why));
        outgoing.add(writer);
        return ReactiveStreams.fromSubscriber(writer);
    }

    /** The channels that have stopped because of a failure, by name, each with the cause. Meant for a health check. */
    public Map<String, Throwable> failures() {
        return Map.copyOf(failures);
    }

    private JofkaClient client(ChannelConfig channel) {
        Optional<String> server = channel.text("server");
        Optional<String> profile = channel.text("profile");
        if (server.isPresent() && profile.isPresent()) {
            throw channel.invalid("has both server and profile; a profile names its server");
        }
        if (server.isPresent()) {
            return clients.computeIfAbsent("server " + server.get(), key -> JofkaClient.connect(server.get()));
        }
        if (profile.isPresent()) {
            return clients.computeIfAbsent(
                    "profile " + profile.get(), key -> new JofkaClient(ClientConfig.profile(profile.get())));
        }
        Instance<JofkaClient> bean = CDI.current().select(JofkaClient.class);
        if (!bean.isResolvable()) {
            throw channel.invalid("needs the attribute server or profile, or one bean of the type JofkaClient");
        }
        return bean.get();
    }

    /** Incoming channels end first, since their acknowledgements may wait for outgoing ones. */
    void stop(
            @Observes(notifyObserver = Reception.IF_EXISTS)
                    @Priority(STOP_PRIORITY)
                    @BeforeDestroyed(ApplicationScoped.class)
                    Object event) {
        incoming.forEach(IncomingChannel::stop);
        incoming.forEach(IncomingChannel::awaitEnd);
        outgoing.forEach(OutgoingChannel::close);
        clients.values().forEach(JofkaClient::close);
    }
}
