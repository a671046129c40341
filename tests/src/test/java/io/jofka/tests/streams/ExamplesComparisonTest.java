package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.examples.streams.ClicksPerMinute;
import io.jofka.examples.streams.EnrichOrders;
import io.jofka.examples.streams.UniquePayments;
import io.jofka.examples.streams.Visits;
import io.jofka.examples.streams.WordCount;
import io.jofka.sdk.Serde;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.test.TopologyTest;
import io.jofka.tests.streams.KafkaProgram.Input;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The examples have the results of the same programs for Kafka Streams, with deletions and with records out of their
 * order. {@code -Drecords=10000000} compares more of them, in an hour.
 */
@Tag("slow")
@Tag("extended")
class ExamplesComparisonTest {
    private static final int RECORDS = Integer.getInteger("records", 20_000);
    /** After so many records, their memory is freed. */
    private static final int SLICE = Math.max(5_000, RECORDS / 50);

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration ALL = Duration.ofHours(20);
    private static final Grouped<String, String> TEXT = Grouped.with(Serdes.String(), Serdes.String());
    /** Less than the examples wait for late events. */
    private static final int DISORDER_MS = 8_000;
    /**
     * Records share their times, since Kafka Streams looks at all times at which sessions ended, for each record; many
     * records need {@code -Dstep.ms=49000}. The gap between sessions is no multiple: Kafka Streams gives a session that
     * is extended after exactly this time twice.
     */
    private static final int STEP_MS = Integer.getInteger("step.ms", 7_000);

    /** The newest result of each key, and how many there were, with the sum of their hash codes: the order may differ. */
    private static final class Results {
        private final Map<String, String> latest = new HashMap<>();
        private long number;
        private long sum;

        void add(String key, @Nullable String value) {
            if (value == null) {
                latest.remove(key);
                return;
            }
            latest.put(key, value);
            count(value);
        }

        void count(Object value) {
            number++;
            sum += value.toString().hashCode() * 0x9E3779B97F4A7C15L;
        }
    }

    private static void compare(
            Topology topology,
            Topic<String, ?> out,
            Function<Random, Input> record,
            Consumer<StreamsBuilder> theirs,
            boolean isTable) {
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        Random random = new Random(1);
        Results found = new Results();
        for (int i = 0; i <= RECORDS; i++) {
            Input input = input(record, random, i);
            test.at(input.time()).send(Topic.of(input.topic(), Serde.text(), Serde.text()), input.key(), input.value());
            if (i % SLICE == SLICE - 1 || i == RECORDS) {
                test.latest(out).forEach((key, value) -> found.latest.put(key, value.toString()));
                test.values(out).forEach(found::count);
                assertThat(test.errors().size(), is(0));
                test.forgetRecords();
            }
        }
        Results expected = new Results();
        Random again = new Random(1);
        KafkaProgram.play(theirs, RECORDS + 1, i -> input(record, again, i), expected::add);
        assertThat(expected.latest.size(), greaterThan(9));
        assertThat(found.latest.equals(expected.latest), is(true));
        if (!isTable) {
            assertThat(found.number, is(expected.number));
            assertThat(found.sum, is(expected.sum));
        }
    }

    /** The last record is so late that it ends all windows. */
    private static Input input(Function<Random, Input> record, Random random, int number) {
        Input input = record.apply(random);
        while (number == RECORDS && input.value() == null) {
            input = record.apply(random);
        }
        long passedMs = ALL.toMillis() * number / RECORDS;
        long afterMs = number == RECORDS
                ? ALL.plusHours(2).toMillis()
                : passedMs - passedMs % STEP_MS + input.time().toEpochMilli();
        return new Input(input.topic(), input.key(), input.value(), BEGIN.plusMillis(afterMs));
    }

    /** A record whose time is up to 8 s late, and which is a deletion now and then. */
    private static Input input(Random random, String topic, String key, String value) {
        return new Input(
                topic, key, random.nextInt(50) == 0 ? null : value, Instant.ofEpochMilli(random.nextInt(DISORDER_MS)));
    }

    private static KStream<String, String> present(StreamsBuilder builder, String topic) {
        return builder.<String, String>stream(topic).filter((key, value) -> value != null);
    }

    @Test
    void wordCount() {
        compare(
                WordCount.topology(),
                WordCount.COUNTS,
                random -> input(random, "lines", "", "Word" + random.nextInt(1000) + ", word" + random.nextInt(1000)),
                builder -> present(builder, "lines")
                        .flatMapValues(
                                line -> List.of(line.toLowerCase(Locale.ROOT).split("\\W+")))
                        .groupBy((key, word) -> word)
                        .count()
                        .toStream()
                        .mapValues(String::valueOf)
                        .to("out"),
                true);
    }

    @Test
    void enrichOrders() {
        compare(
                EnrichOrders.topology(),
                EnrichOrders.RICH,
                random -> {
                    String customer = "c" + random.nextInt(1000);
                    return random.nextInt(4) == 0
                            ? input(random, "customers", customer, "Name " + random.nextInt())
                            : input(random, "orders", "", customer + "," + random.nextInt());
                },
                builder -> present(builder, "orders")
                        .selectKey((key, order) -> order.substring(0, order.indexOf(',')))
                        .leftJoin(
                                builder.<String, String>table("customers"),
                                (order, name) -> order + "," + (name == null ? "unknown" : name))
                        .to("out"),
                false);
    }

    @Test
    void clicksPerMinute() {
        compare(
                ClicksPerMinute.topology(),
                ClicksPerMinute.MINUTES,
                random -> input(random, "clicks", "", "page" + random.nextInt(20)),
                builder -> present(builder, "clicks")
                        .groupBy((key, page) -> page, TEXT)
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(10)))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                        .toStream((page, count) ->
                                page.key() + " " + page.window().startTime())
                        .map((page, count) -> KeyValue.pair(
                                page.substring(0, page.indexOf(' ')),
                                page.substring(page.indexOf(' ') + 1) + " " + count))
                        .to("out"),
                false);
    }

    /** Kafka Streams has no such step. */
    private static final class Seen extends ContextualFixedKeyProcessor<String, String, String> {
        @Override
        public void process(FixedKeyRecord<String, String> payment) {
            KeyValueStore<String, Long> seen = context().getStateStore("seen");
            String id = payment.key() + " "
                    + payment.value().substring(0, payment.value().indexOf(','));
            if (seen.putIfAbsent(id, payment.timestamp()) == null) {
                context().forward(payment);
            }
        }
    }

    @Test
    void uniquePayments() {
        compare(
                UniquePayments.topology(),
                UniquePayments.ONCE,
                random -> input(
                        random,
                        "payments",
                        "account" + random.nextInt(100),
                        random.nextInt(1 + RECORDS / 200) + "," + random.nextInt()),
                builder -> {
                    builder.addStateStore(Stores.keyValueStoreBuilder(
                            Stores.inMemoryKeyValueStore("seen"), Serdes.String(), Serdes.Long()));
                    present(builder, "payments")
                            .processValues(Seen::new, "seen")
                            .to("out");
                },
                false);
    }

    /** In their order: Kafka Streams extends visits that were over, and gives them again. */
    @Test
    void visits() {
        compare(
                Visits.topology(),
                Visits.VISITS,
                random -> {
                    String visitor = "visitor" + random.nextInt(1 + RECORDS / 20);
                    Input page = input(random, "opened-pages", visitor, "/" + random.nextInt(100));
                    return new Input(page.topic(), page.key(), page.value(), Instant.EPOCH);
                },
                builder -> present(builder, "opened-pages")
                        .groupByKey(TEXT)
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(30)))
                        .reduce(
                                (before, page) -> before + " > " + page,
                                // for each record, the cache would copy the keys of half a session's length; the test
                                // driver keeps all that is logged
                                Materialized.<String, String, SessionStore<Bytes, byte[]>>with(
                                                Serdes.String(), Serdes.String())
                                        .withCachingDisabled()
                                        .withLoggingDisabled())
                        .suppress(Suppressed.untilWindowCloses(
                                BufferConfig.unbounded().withLoggingDisabled()))
                        .toStream()
                        .map((visit, pages) ->
                                KeyValue.pair(visit.key(), visit.window().startTime() + " " + pages))
                        .to("out"),
                false);
    }
}
