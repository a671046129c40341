package io.jofka.spring.test;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.spring.JofkaConnectionDetails;
import io.jofka.testing.EmbeddedCluster;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/** Connects a context to the node of this JVM. Test classes with equal annotations can share a cached context. */
record EmbeddedJofkaCustomizer(EmbeddedJofka annotation) implements ContextCustomizer {
    private static @Nullable EmbeddedCluster cluster;

    private static synchronized EmbeddedCluster sharedCluster() {
        if (cluster == null) {
            EmbeddedCluster started = EmbeddedCluster.start(1);
            // these handlers run after Spring Boot has closed all contexts
            SpringApplication.getShutdownHandlers().add(started::close);
            cluster = started;
        }
        return cluster;
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        ClientConfig config = ClientConfig.of(sharedCluster().node(1).restUri().toString());
        Environment environment = context.getEnvironment();
        try (JofkaClient client = new JofkaClient(config)) {
            createTopics(client, resolved(environment, annotation.topics()));
            for (EmbeddedJofka.Queue queue : annotation.queues()) {
                String[] topics = resolved(environment, queue.topics());
                createTopics(client, topics);
                client.admin().queues().set(environment.resolveRequiredPlaceholders(queue.name()), topics);
            }
        }
        JofkaConnectionDetails connection = () -> config;
        context.getBeanFactory().registerSingleton("embeddedJofkaConnectionDetails", connection);
    }

    private void createTopics(JofkaClient client, String[] topics) {
        for (String topic : topics) {
            client.admin().topics().createIfAbsent(topic, annotation.partitions());
        }
    }

    private static String[] resolved(Environment environment, String[] names) {
        return Arrays.stream(names)
                .map(environment::resolveRequiredPlaceholders)
                .toArray(String[]::new);
    }
}
