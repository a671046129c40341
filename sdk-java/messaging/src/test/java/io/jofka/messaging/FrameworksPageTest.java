package io.jofka.messaging;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;

import io.helidon.config.mp.MpConfigSources;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.testing.JofkaExtension;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The program and the settings of docs/use/frameworks.md, in Helidon's container with SmallRye Reactive Messaging. */
@Tag("slow")
@Tag("extended")
class FrameworksPageTest {
    @RegisterExtension
    static final JofkaExtension JOFKA = JofkaExtension.create();

    /** The client for channels without the attribute server. */
    @Dependent
    static class Clients {
        @Produces
        JofkaClient client() {
            return JOFKA.client();
        }
    }

    private static String block(String language) throws IOException {
        String page = Files.readString(Path.of("../../docs/use/frameworks.md"));
        int section = page.indexOf("## MicroProfile Reactive Messaging");
        int start = page.indexOf('\n', page.indexOf("```" + language, section)) + 1;
        return page.substring(start, page.indexOf("```", start));
    }

    private static Config settings() throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(block("properties").replace("example.shop.Order", Order.class.getName())));
        // one channel has the attribute, and the other takes the bean
        settings.remove("mp.messaging.connector.jofka.server");
        settings.setProperty(
                "mp.messaging.incoming.orders.server", JOFKA.restUri().toString());
        settings.setProperty("mp.initializer.allow", "true");
        settings.setProperty("mp.initializer.no-warn", "true");
        return ConfigProviderResolver.instance()
                .getBuilder()
                .withSources(MpConfigSources.create(settings))
                .build();
    }

    @Test
    void ordersBecomeInvoicesAndAreCommittedWhenTheContainerStops() throws IOException {
        assertThat(
                Files.readString(Path.of("src/test/java/io/jofka/messaging/Invoicing.java")),
                containsString(block("java")));
        TopicFixture orders = TopicFixture.create(JOFKA.client(), "orders");
        TopicFixture invoices = TopicFixture.create(JOFKA.client(), "invoices");
        orders.write(
                "{\"id\":1,\"customer\":\"ada\",\"item\":\"tea\"}",
                "{\"id\":2,\"customer\":\"bob\",\"item\":\"milk\"}");
        Config config = settings();
        ConfigProviderResolver.instance()
                .registerConfig(config, Thread.currentThread().getContextClassLoader());
        try (SeContainer container = SeContainerInitializer.newInstance().initialize()) {
            assertThat(
                    invoices.read(2).stream().map(ConsumerRecord::value).toList(),
                    contains("ada owes for tea", "bob owes for milk"));
            assertThat(
                    container
                            .select(JofkaConnector.class, Any.Literal.INSTANCE)
                            .get()
                            .failures(),
                    anEmptyMap());
        } finally {
            ConfigProviderResolver.instance().releaseConfig(config);
        }
        assertThat(orders.committed("invoicing"), contains(2L));
        assertThat(JOFKA.client().admin().groups().members("invoicing"), empty());
    }
}
