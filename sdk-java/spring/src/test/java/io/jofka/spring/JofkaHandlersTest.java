package io.jofka.spring;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Job;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.Serde;
import io.jofka.testing.JofkaExtension;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Listeners, workers and producers of a context, with an embedded node. */
@Tag("slow")
@Tag("extended")
class JofkaHandlersTest {
    @RegisterExtension
    static final JofkaExtension JOFKA = JofkaExtension.create();

    record Order(String itemName) {}

    record Event<T>(T data) {}

    private static AnnotationConfigApplicationContext start(Map<String, String> properties, Class<?>... beans) {
        return Application.start(JOFKA.restUri().toString(), properties, beans);
    }

    private static void send(JofkaClient client, String topic, String value) {
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            producer.send(topic, "ada", value).join();
        }
    }

    static class Settings {
        @Bean
        JsonMapper mapper() {
            return JsonMapper.builder()
                    .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                    .build();
        }

        @Bean
        Serde<Long> numbers() {
            return Serde.int64();
        }
    }

    abstract static class Inbox<T> {
        final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

        @JofkaListener(
                group = "inbox",
                topics = "${inbox.topic}",
                concurrency = "${inbox.threads:2}",
                from = "earliest")
        void listen(Event<T> event) {
            received.add(event);
        }
    }

    static class Orders extends Inbox<Order> {
        final Producer<String, Event<Order>> events;
        final Producer<Long, Order> jobs;

        Orders(Producer<String, Event<Order>> events, Producer<Long, Order> jobs) {
            this.events = events;
            this.jobs = jobs;
        }

        @JofkaWorker(queue = "packing", lockTime = "10s")
        void pack(Job<Long, Order> job) {
            received.add(job.record().key() + " " + job.value());
        }
    }

    @Test
    void handlersGetTheDeclaredTypesAndRestWhileTheContextIsPaused(JofkaClient client) throws InterruptedException {
        client.admin().topics().create("events", 1);
        client.admin().topics().create("parcels", 1);
        client.admin().queues().set("packing", "parcels");
        try (var context = start(Map.of("inbox.topic", "events"), Settings.class, Orders.class)) {
            Orders orders = context.getBean(Orders.class);
            orders.events.send("events", "ada", new Event<>(new Order("tea"))).join();
            assertThat(orders.received.poll(2, MINUTES), is(new Event<>(new Order("tea"))));
            assertThat(client.latest("events", "ada").orElseThrow().value(), is("{\"data\":{\"item_name\":\"tea\"}}"));

            context.pause();
            assertThat(client.admin().groups().members("inbox"), empty());
            orders.events.send("events", "ada", new Event<>(new Order("milk"))).join();
            context.restart();

            assertThat(orders.received.poll(2, MINUTES), is(new Event<>(new Order("milk"))));
            orders.jobs.send("parcels", 17L, new Order("cake")).join();
            assertThat(orders.received.poll(2, MINUTES), is("17 " + new Order("cake")));
        }
    }

    static class Rejecting {
        final BlockingQueue<String> dead = new LinkedBlockingQueue<>();

        @JofkaListener(
                group = "rejecting",
                topics = "bad",
                deadLetterTopic = "bad-dead",
                backoff = "1h",
                maxBackoff = "1h",
                noRetryFor = IllegalArgumentException.class)
        void reject(String value) {
            throw new NumberFormatException(value);
        }

        @JofkaListener(group = "dead", topicPattern = ".*-dead")
        void bury(ConsumerRecord<String, String> record) {
            dead.add(record.key() + " " + record.value());
        }
    }

    @Test
    void aFailureThatIsNotRetriedBecomesADeadLetter(JofkaClient client) throws InterruptedException {
        client.admin().topics().create("bad", 1);
        client.admin().topics().create("bad-dead", 1);
        send(client, "bad", "tea");
        try (var context = start(Map.of(), Rejecting.class)) {
            assertThat(context.getBean(Rejecting.class).dead.poll(2, MINUTES), is("ada tea"));
        }
    }

    static class Early {
        @JofkaListener(group = "early", topics = "late")
        void listen(String value) {}
    }

    @Test
    void healthIsDownUntilTheTopicExists(JofkaClient client) {
        try (var context = start(Map.of(), Early.class)) {
            Health down =
                    Application.awaitHealth(context, now -> now.getStatus().equals(Status.DOWN));
            assertThat(Objects.toString(down.getDetails().get("Early.listen")), containsString("the topic 'late'"));

            client.admin().topics().create("late", 1);
            Application.awaitHealth(context, now -> now.getStatus().equals(Status.UP));
        }
    }

    static class Idle {
        @JofkaWorker(queue = "absent")
        void work(String value) {}
    }

    @Test
    void healthIsDownForAWorkerThatHasStopped() {
        try (var context = start(Map.of(), Idle.class)) {
            Health down =
                    Application.awaitHealth(context, now -> now.getStatus().equals(Status.DOWN));
            assertThat(Objects.toString(down.getDetails().get("Idle.work")), containsString("absent"));
        }
    }

    static class Lingering {
        @Bean
        ProducerConfig producerConfig() {
            return new ProducerConfig().linger(Duration.ofSeconds(30));
        }
    }

    /** Sends without waiting, from a job that ends only when it is interrupted, and when it is destroyed. */
    @SuppressWarnings("FutureReturnValueIgnored")
    static class Endless implements DisposableBean {
        final CountDownLatch working = new CountDownLatch(1);
        final Producer<String, String> notes;
        volatile String state = "working";

        Endless(Producer<String, String> notes) {
            this.notes = notes;
        }

        @JofkaWorker(queue = "endless")
        void work(String value) {
            working.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                state = "interrupted";
                notes.send("notes", "job", value);
            }
        }

        @Override
        public void destroy() {
            notes.send("notes", "bean", state);
        }
    }

    @Test
    void aStopInterruptsLongJobsBeforeBeansAreDestroyedAndThenFlushesTheProducers(JofkaClient client)
            throws InterruptedException {
        client.admin().topics().create("notes", 1);
        client.admin().topics().create("chores", 1);
        client.admin().queues().set("endless", "chores");
        try (var context = start(Map.of("jofka.stop-timeout", "10ms"), Lingering.class, Endless.class)) {
            Endless endless = context.getBean(Endless.class);
            send(client, "chores", "sweep");
            assertThat(endless.working.await(2, MINUTES), is(true));
        }

        assertThat(client.latest("notes", "job").orElseThrow().value(), is("sweep"));
        assertThat(client.latest("notes", "bean").orElseThrow().value(), is("interrupted"));
    }
}
