package io.jofka.messaging;

import static io.jofka.messaging.Inbox.DEADLINE_SECONDS;
import static io.jofka.messaging.TopicFixture.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.helidon.config.mp.MpConfigSources;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.testing.EmbeddedNode;
import io.jofka.testing.JofkaExtension;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Logger;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The connector on an embedded node, with the test in the place of the application and its container. */
@Tag("slow")
class JofkaConnectorTest {
    @RegisterExtension
    static final JofkaExtension JOFKA = JofkaExtension.create();

    private final JofkaConnector connector = new JofkaConnector();

    @AfterEach
    void stop() {
        connector.stop("shutdown");
    }

    /** The channel, its topic and its group have one name. */
    private static Config config(String name, String... attributes) {
        Map<String, String> all = new HashMap<>(Map.of(
                "channel-name", name, "group", name, "server", JOFKA.restUri().toString()));
        for (String attribute : attributes) {
            String[] parts = attribute.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        all.values().removeIf(String::isEmpty);
        return ConfigProviderResolver.instance()
                .getBuilder()
                .withSources(MpConfigSources.create(all))
                .build();
    }

    private Inbox subscribe(String name, String... attributes) {
        Inbox inbox = new Inbox();
        connector.getPublisherBuilder(config(name, attributes)).buildRs().subscribe(inbox);
        return inbox;
    }

    private static List<Object> payloads(List<Message<?>> messages) {
        return messages.stream().<Object>map(Message::getPayload).toList();
    }

    /** Sends messages through an outgoing channel. Each future gets "ack", or the cause of the nack. */
    @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"})
    private List<CompletableFuture<Object>> send(Config config, Object... payloads) {
        List<Object> all = List.of(payloads);
        List<CompletableFuture<Object>> outcomes =
                all.stream().map(payload -> new CompletableFuture<Object>()).toList();
        var outcome = outcomes.iterator();
        ReactiveStreams.fromIterable(all)
                .<Message<?>>map(payload -> message(payload, outcome.next()))
                .to((SubscriberBuilder<Message<?>, Void>) connector.getSubscriberBuilder(config))
                .run();
        return outcomes;
    }

    private static Message<?> message(Object payload, CompletableFuture<Object> outcome) {
        return Message.of(payload)
                .withAck(() -> CompletableFuture.runAsync(() -> outcome.complete("ack"), Runnable::run))
                .withNack(why -> CompletableFuture.runAsync(() -> outcome.complete(why), Runnable::run));
    }

    @Test
    void onlyWhatIsRequestedIsDeliveredAndOnlyWhatIsAcknowledgedInOrderIsCommitted() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "gap");
        topic.write("a", "b", "c", "d", "e", "f");
        Inbox inbox = subscribe("gap", "close-timeout-ms=1").request(4);
        List<Message<?>> messages = inbox.take(4);
        List.of(3, 0, 1).forEach(index -> messages.get(index).ack());
        await(List.of(2L), () -> topic.committed("gap"));
        assertThat(inbox.messages, empty());

        connector.stop("shutdown");
        await(List.of(), () -> JOFKA.client().admin().groups().members("gap"));
        assertThat(topic.committed("gap"), contains(2L));
        assertThat(connector.failures(), anEmptyMap());
    }

    @Test
    void aMessageThatIsNotAcknowledgedLimitsWhatFollowsIt() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "window");
        topic.write("a", "b", "c", "d", "e");
        Inbox inbox = subscribe("window", "max-unacknowledged=3").request(Long.MAX_VALUE);
        List<Message<?>> messages = inbox.take(3);
        messages.get(1).ack();
        messages.get(2).ack();
        await(List.of(0L), () -> topic.committed("window"));
        assertThat(inbox.messages, empty());

        messages.get(0).ack();
        List<Message<?>> rest = inbox.take(2);
        assertThat(payloads(rest), contains("d", "e"));
        rest.forEach(Message::ack);
    }

    @Test
    void aNackStopsTheChannelAndItsRecordComesAgain() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "nack");
        topic.write("a", "b", "c");
        Inbox inbox = subscribe("nack").request(3);
        List<Message<?>> messages = inbox.take(3);
        messages.get(1).nack(new IllegalStateException("no stock"));
        messages.forEach(Message::ack);

        Throwable failure = inbox.failure.get(DEADLINE_SECONDS, SECONDS);
        assertThat(failure.getMessage(), allOf(containsString("offset 1 of nack"), containsString("no stock")));
        assertThat(connector.failures(), is(Map.of("nack", failure)));
        assertThat(topic.committed("nack"), contains(1L));
        List<Message<?>> again = subscribe("nack").request(2).take(2);
        assertThat(payloads(again), contains("b", "c"));
        assertThat(connector.failures(), anEmptyMap());
        again.forEach(Message::ack);
    }

    @Test
    void nackedAndUnreadableRecordsGoToTheDeadLetterTopicAsTheyAreStored() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "parked");
        TopicFixture dead = TopicFixture.create(JOFKA.client(), "parked-dead");
        topic.write("{ \"id\": 1 }", "not JSON", "{\"id\":3}");
        Inbox inbox = subscribe(
                "parked", "dead-letter-topic=parked-dead", "payload=record", "value-type=" + Order.class.getName());
        List<Message<?>> messages = inbox.request(2).take(2);
        assertThat(((ConsumerRecord<?, ?>) messages.get(1).getPayload()).offset(), is(2L));
        messages.get(0).nack(new IllegalStateException("no stock"));
        messages.get(1).ack();

        await(List.of(3L), () -> topic.committed("parked"));
        assertThat(
                dead.read(2).stream()
                        .map(copy -> copy.header("__dlq.errors.offset") + ": " + copy.value())
                        .sorted()
                        .toList(),
                contains("0: { \"id\": 1 }", "1: not JSON"));
    }

    @Test
    void aNackThatTheDeadLetterTopicRejectsStopsTheChannel() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "rejected");
        TopicFixture.create(JOFKA.client(), "rejected-dead");
        JOFKA.client().admin().topics().updateConfigs("rejected-dead", Map.of("max.message.bytes", "100"));
        topic.write("a");
        Inbox inbox = subscribe("rejected", "dead-letter-topic=rejected-dead").request(1);
        inbox.take(1).get(0).nack(new IllegalStateException("no stock"));

        assertThat(inbox.failure.get(DEADLINE_SECONDS, SECONDS).getMessage(), containsString("has not stored it"));
        assertThat(topic.committed("rejected"), contains(0L));
    }

    @Test
    void anUnreadableRecordStopsAChannelWithoutADeadLetterTopic() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "unreadable");
        topic.write("{\"id\":1}", "not JSON", "{\"id\":3}");
        Inbox inbox =
                subscribe("unreadable", "value-type=" + Order.class.getName()).request(3);
        inbox.take(1).get(0).ack();

        assertThat(inbox.failure.get(DEADLINE_SECONDS, SECONDS), instanceOf(DataException.class));
        assertThat(topic.committed("unreadable"), contains(1L));
        assertThat(inbox.messages, empty());
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored")
    void aStopInterruptsASubscriberThatBlocksAndLeavesItsRecordForTheNextStart() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "blocked");
        TopicFixture.create(JOFKA.client(), "blocked-dead");
        topic.write("a", "b", "c");
        CountDownLatch blocked = new CountDownLatch(1);
        connector
                .getPublisherBuilder(config("blocked", "close-timeout-ms=1", "dead-letter-topic=blocked-dead"))
                .forEach(message -> {
                    try {
                        if (message.getPayload().equals("b")) {
                            blocked.countDown();
                            new CountDownLatch(1).await();
                        }
                        message.ack();
                    } catch (InterruptedException e) {
                        message.nack(e);
                    }
                })
                .run();
        assertThat(blocked.await(DEADLINE_SECONDS, SECONDS), is(true));

        connector.stop("shutdown");
        assertThat(topic.committed("blocked"), contains(1L));
        assertThat(connector.failures(), anEmptyMap());
    }

    @Test
    void aPartitionThatMovesToAnotherMemberContinuesAtItsFirstOpenMessage() throws Exception {
        JOFKA.client().admin().topics().create("moving", 2);
        List<CompletableFuture<Object>> sent = send(
                config("moving"),
                new ProducerRecord<>("moving", null, "a").toPartition(0),
                new ProducerRecord<>("moving", null, "b").toPartition(0),
                new ProducerRecord<>("moving", null, "a").toPartition(1),
                new ProducerRecord<>("moving", null, "b").toPartition(1));
        assertThat(sent.stream().map(CompletableFuture::join).distinct().toList(), contains("ack"));
        subscribe("moving", "close-timeout-ms=1").request(4).take(4).stream()
                .filter(message -> message.getPayload().equals("a"))
                .forEach(Message::ack);

        assertThat(payloads(subscribe("moving", "close-timeout-ms=1").request(1).take(1)), contains("b"));
    }

    @Test
    void channelsWaitForANodeThatStartsLate(EmbeddedNode node) throws Exception {
        TopicFixture.create(JOFKA.client(), "late");
        JOFKA.cluster().stopNode(node.id());
        CountDownLatch warned = new CountDownLatch(1);
        Logger log = Logger.getLogger("io.jofka.sdk");
        log.setFilter(entry -> {
            if (entry.getMessage().contains("retrying")) {
                warned.countDown();
            }
            return true;
        });
        try {
            Inbox inbox = subscribe("late").request(1);
            CompletableFuture<Object> sent = send(config("late"), "a").get(0);
            assertThat(warned.await(DEADLINE_SECONDS, SECONDS), is(true));
            assertThat(sent.isDone(), is(false));
            JOFKA.cluster().startNodes(node.id());

            assertThat(sent.get(DEADLINE_SECONDS, SECONDS), is("ack"));
            Message<?> message = inbox.take(1).get(0);
            assertThat(message.getPayload(), is("a"));
            message.ack();
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void anOutgoingMessageIsAcknowledgedIfItIsStoredAndNackedOtherwise() throws Exception {
        TopicFixture topic = TopicFixture.create(JOFKA.client(), "out");
        List<CompletableFuture<Object>> outcomes = send(
                config("out", "max-unacknowledged=1"),
                "a",
                "x".repeat(2 << 20),
                17,
                new ProducerRecord<>("out", "ada", "b"));

        assertThat(outcomes.get(3).get(DEADLINE_SECONDS, SECONDS), is("ack"));
        assertThat(outcomes.get(0).join(), is("ack"));
        assertThat(outcomes.get(1).join(), instanceOf(JofkaException.class));
        assertThat(outcomes.get(2).join().toString(), containsString("value-type"));
        assertThat(
                topic.read(2).stream()
                        .map(record -> record.key() + " " + record.value())
                        .toList(),
                contains("null a", "ada b"));
    }

    @ParameterizedTest
    @CsvSource({
        "group=, needs the attribute group",
        "from=begin, the values are earliest",
        "max-unacknowledged=0, max-unacknowledged=0",
        "close-timeout-ms=soon, close-timeout-ms=soon",
        "value-type=shop.Absent, neither text",
        "dead-letter-topic=wrong, its own dead-letter-topic",
        "profile=production, both server and profile"
    })
    void anInvalidAttributeFailsTheStart(String attribute, String message) {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> subscribe("wrong", attribute))
                        .getMessage(),
                allOf(containsString("'wrong'"), containsString(message)));
    }
}
