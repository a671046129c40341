package io.jofka.spring;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.sameInstance;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Credentials;
import io.jofka.sdk.Job;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.MicrometerMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;

/** What needs no node. The address of the client is a port of the test that refuses connections. */
class JofkaAutoConfigurationTest {
    private final Socket closedPort = new Socket();
    private final String server;

    JofkaAutoConfigurationTest() throws IOException {
        closedPort.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
        server = "http://127.0.0.1:" + closedPort.getLocalPort();
    }

    @AfterEach
    void releasePort() throws IOException {
        closedPort.close();
    }

    private String failureOfStart(Map<String, String> properties, Class<?>... beans) {
        Throwable failure = assertThrows(
                RuntimeException.class,
                () -> Application.start(server, properties, beans).close());
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .map(Throwable::toString)
                .collect(Collectors.joining("\n"));
    }

    private ClientConfig config(Map<String, String> properties, Class<?>... beans) {
        try (var context = Application.start(server, properties, beans)) {
            return context.getBean(JofkaConnectionDetails.class).clientConfig();
        }
    }

    static class RenewedToken implements Credentials {
        @Override
        public String authorization() {
            return "Bearer renewed";
        }
    }

    @Test
    void propertiesTakePrecedenceOverTheProfileAndABeanOverBoth(@TempDir Path directory) throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "of-profile");
        String profile = Files.writeString(directory.resolve("profile"), "server=127.0.0.1:1\ntoken-file=" + token)
                .toString();

        ClientConfig ofProfile = config(Map.of("jofka.profile", profile));
        assertThat(ofProfile.nodes(), is(List.of(URI.create(server))));
        assertThat(ofProfile.credentials().authorization(), is("Bearer of-profile"));
        Map<String, String> login = Map.of("jofka.profile", profile, "jofka.user", "ada", "jofka.password", "tea");
        assertThat(config(login).credentials().authorization(), is("Basic YWRhOnRlYQ=="));
        assertThat(config(Map.of("jofka.token", "fixed")).credentials().authorization(), is("Bearer fixed"));
        assertThat(config(login, RenewedToken.class).credentials().authorization(), is("Bearer renewed"));
    }

    static class Bundles {
        @Bean
        SslBundles sslBundles() {
            return new DefaultSslBundleRegistry("cluster", SslBundle.systemDefault());
        }
    }

    @Test
    void tlsComesFromTheNamedBundle() {
        assertThat(
                config(Map.of("jofka.ssl.bundle", "cluster"), Bundles.class)
                        .tls()
                        .isPresent(),
                is(true));
        assertThat(failureOfStart(Map.of("jofka.ssl.bundle", "clutser"), Bundles.class), containsString("'clutser'"));
    }

    @ParameterizedTest
    @CsvSource({
        "jofka.sever, x, [jofka.sever] were left unbound",
        "jofka.server, '', jofka.server is empty",
        "jofka.user, ada, Set both jofka.user and jofka.password",
        "jofka.ssl.ca, absent.crt, absent.crt",
        "jofka.ssl.certificate, client.pem, needs jofka.ssl.ca"
    })
    void aWrongPropertyStopsTheStart(String name, String value, String message) {
        assertThat(failureOfStart(Map.of(name, value)), containsString(message));
    }

    static class TwoParameters {
        @JofkaListener(group = "g", topics = "t")
        void handle(String key, String value) {}
    }

    static class ReturnsAFuture {
        @JofkaWorker(queue = "q")
        CompletableFuture<String> handle(String value) {
            return CompletableFuture.completedFuture(value);
        }
    }

    static class Asynchronous {
        @Async
        @JofkaWorker(queue = "q")
        void handle(String value) {}
    }

    static class ListenerWithAJob {
        @JofkaListener(group = "g", topics = "t")
        void handle(Job<String, String> job) {}
    }

    static class NoTypes {
        @JofkaListener(group = "g", topics = "t")
        void handle(ConsumerRecord<?, ?> record) {}
    }

    static class NoTopics {
        @JofkaListener(group = "g")
        void handle(String value) {}
    }

    static class AbsentProperty {
        @JofkaListener(group = "g", topics = "${shop.topic}")
        void handle(String value) {}
    }

    static class ReadsItsDeadLetters {
        @JofkaListener(group = "g", topics = "t", deadLetterTopic = "t")
        void handle(String value) {}
    }

    static Stream<Arguments> unusableMethods() {
        return Stream.of(
                arguments(TwoParameters.class, "one parameter"),
                arguments(ReturnsAFuture.class, "must return void"),
                arguments(Asynchronous.class, "must not be @Async"),
                arguments(ListenerWithAJob.class, "Only a worker"),
                arguments(NoTypes.class, "Name the types"),
                arguments(NoTopics.class, "either topics or a topicPattern"),
                arguments(AbsentProperty.class, "shop.topic"),
                arguments(ReadsItsDeadLetters.class, "must not read its dead-letter topic"));
    }

    @ParameterizedTest
    @MethodSource("unusableMethods")
    void anUnusableMethodStopsTheStart(Class<?> bean, String message) {
        assertThat(
                failureOfStart(Map.of(), bean),
                allOf(containsString(bean.getSimpleName() + ".handle cannot handle records"), containsString(message)));
    }

    static class OwnBeans {
        @Bean
        JofkaClient ownClient(@Value("${jofka.server}") String server) {
            return JofkaClient.connect(server);
        }

        @Bean
        Producer<String, Long> counts(JofkaClient client) {
            return client.producer(Serde.text(), Serde.int64());
        }
    }

    record Senders(
            Producer<String, Long> own,
            Producer<String, List<String>> first,
            Producer<String, List<String>> second,
            Producer<String, List<Long>> other) {}

    @Test
    void theApplicationsOwnBeansTakePrecedenceAndProducersOfOneTypeAreShared() {
        try (var context = Application.start(server, Map.of(), OwnBeans.class, Senders.class)) {
            Senders senders = context.getBean(Senders.class);

            assertThat(context.getBean(JofkaClient.class), sameInstance(context.getBean("ownClient")));
            assertThat(senders.own(), sameInstance(context.getBean("counts")));
            assertThat(senders.first(), sameInstance(senders.second()));
            assertThat(senders.first(), not(sameInstance((Object) senders.other())));
        }
    }

    @Test
    void theClientHasMetricsIfThereIsARegistry() {
        try (var with = Application.start(server, Map.of(), SimpleMeterRegistry.class);
                var without = Application.start(server, Map.of())) {
            assertThat(with.getBean(JofkaClient.class).metrics(), instanceOf(MicrometerMetrics.class));
            assertThat(without.getBean(JofkaClient.class).metrics(), is(ClientMetrics.NONE));
        }
    }

    static class Unconnected {
        @JofkaListener(group = "g", topics = "t")
        void listen(String value) {}
    }

    @Test
    void healthIsUnknownBeforeTheStartAndDownForAWrongAddress() {
        Map<String, String> properties = Map.of("jofka.auto-startup", "false");
        try (var context = Application.start(server, properties, Unconnected.class)) {
            assertThat(Application.awaitHealth(context, any -> true).getStatus(), is(Status.UNKNOWN));

            context.getBean(JofkaHandlers.class).start();
            Health health =
                    Application.awaitHealth(context, now -> now.getDetails().containsKey("Unconnected.listen"));

            assertThat(health.getStatus(), is(Status.DOWN));
            assertThat(health.getDetails().toString(), containsString(":" + closedPort.getLocalPort()));
        }
    }

    @Test
    void thePropertiesHaveMetadataAndARowInTheReference() throws IOException {
        String metadata = Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));
        String page = Files.readString(Path.of("../../docs/reference/spring.md"));
        List<String> names = Pattern.compile("\"name\": \"(jofka\\.(?!ssl\")[^\"]+)\"")
                .matcher(metadata)
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(names, hasItems("jofka.stop-timeout", "jofka.ssl.bundle"));
        assertThat(metadata, containsString("Maximum time to connect to one address."));
        names.forEach(name -> assertThat(page, containsString("`" + name + "`")));
    }
}
