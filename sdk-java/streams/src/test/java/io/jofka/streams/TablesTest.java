package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.HeapStore;
import io.jofka.streams.state.Row;
import io.jofka.streams.test.TopologyTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TablesTest {
    private static final Topic<String, String> ORDERS = Topic.of("orders", Serde.text(), Serde.text());
    private static final Topic<String, String> CUSTOMERS = Topic.of("customers", Serde.text(), Serde.text());
    private static final Topic<String, String> CITIES = Topic.of("cities", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Topic<String, Long> SUMS = Topic.of("sums", Serde.text(), Serde.int64());

    @Test
    void aStreamFindsTheNewestRowOfItsKey() {
        Topology topology = new Topology("app");
        Table<String, String> customers = topology.table(CUSTOMERS);
        KeyedStream<String, String> orders = topology.stream(ORDERS);
        orders.join(customers, (order, customer) -> order + " of " + customer).to(OUT);
        orders.leftJoin(customers, (order, customer) -> customer == null ? order + " of nobody" : null)
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        test.send(ORDERS, "1", "a").send(CUSTOMERS, "1", "Ada").send(ORDERS, "1", "b");
        test.send(CUSTOMERS, "1", "Eve")
                .send(ORDERS, "1", "c")
                .send(CUSTOMERS, "1", null)
                .send(ORDERS, "1", "d");
        assertThat(test.values(OUT), contains("a of nobody", "b of Ada", "c of Eve", "d of nobody"));
        assertThat(test.rows("customers"), anEmptyMap());
    }

    @Test
    void longTestsForgetRecordsButNoRows() {
        Topology topology = new Topology("app");
        topology.stream(ORDERS).join(topology.table(CUSTOMERS), String::concat).to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        test.send(CUSTOMERS, "1", " of Ada").send(ORDERS, "1", "a").forgetRecords();
        assertThat(test.values(OUT), hasSize(0));
        assertThat(test.crash().send(ORDERS, "1", "b").values(OUT), contains("b of Ada"));
    }

    @Test
    void tablesAreReadToTheirEndBeforeAStreamBegins() {
        Topology topology = new Topology("app");
        topology.stream(ORDERS)
                .join(topology.table(CUSTOMERS), (order, customer) -> order + customer)
                .to(OUT);
        Task task = new Task(
                topology.plan(),
                0,
                1,
                Map.of("orders", 1, "customers", 1),
                new HeapStore(),
                TimeSettings.DEFAULTS,
                TaskEnvironment.NONE);
        task.add(record("orders", 0, 100, "k", "o"));
        task.atEnd("orders", true, 0);
        task.add(record("customers", 0, 200, "k", "1"));
        task.run(0, 100);
        assertThat(task.takeOutputs(), hasSize(0));
        assertThat(task.isLoaded(), is(false));
        task.add(record("customers", 1, 300, "k", "2"));
        task.atEnd("customers", true, 0);
        task.run(0, 100);
        assertThat(task.isLoaded(), is(true));
        assertThat(task.takeOutputs().stream().map(one -> text(one.value())).toList(), contains("o2"));
    }

    private static ConsumerRecord<byte[], byte[]> record(
            String topic, long offset, long timeMs, String key, String value) {
        return new ConsumerRecord<>(
                topic,
                0,
                offset,
                timeMs,
                Serde.text().toBytes(key),
                Serde.text().toBytes(value),
                List.of());
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void joinedTablesFollowTheChangesOfBoth() {
        Topology topology = new Topology("app");
        Table<String, String> customers = topology.table(CUSTOMERS).filter(name -> !name.equals("hidden"));
        Table<String, String> cities = topology.table(CITIES).map(city -> city.toUpperCase(Locale.ROOT));
        customers.join(cities, (name, city) -> name + " in " + city).to(OUT);
        TopologyTest.always(topology, test -> {
            test.send(CUSTOMERS, "1", "Ada").send(CITIES, "1", "bath").send(CUSTOMERS, "2", "Bob");
            assertThat(test.latest(OUT), is(Map.of("1", "Ada in BATH")));
            test.send(CITIES, "2", "york").send(CITIES, "1", "hull");
            assertThat(test.latest(OUT), is(Map.of("1", "Ada in HULL", "2", "Bob in YORK")));
            test.send(CUSTOMERS, "1", "hidden").send(CITIES, "2", null);
            assertThat(test.latest(OUT), anEmptyMap());
        });
    }

    @Test
    void rowsAreFoldedPerKey() {
        Topology topology = new Topology("app");
        KeyedStream<String, String> orders = topology.stream(ORDERS);
        orders.aggregate(
                        "sum",
                        Serde.int64(),
                        () -> 100L,
                        (sum, value) -> value.equals("end") ? null : sum + Long.parseLong(value))
                .to(SUMS);
        orders.reduce("all", Serde.text(), String::concat);
        orders.latest("last", Serde.text());
        TopologyTest.always(topology, test -> {
            test.send(ORDERS, "a", "1").send(ORDERS, "b", "2").send(ORDERS, "a", "3");
            assertThat(test.rows("sum"), is(Map.of("a", 104L, "b", 102L)));
            assertThat(test.rows("all"), is(Map.of("a", "13", "b", "2")));
            assertThat(test.rows("last"), is(Map.of("a", "3", "b", "2")));
            test.send(ORDERS, "a", "end");
            assertThat(test.latest(SUMS), is(Map.of("b", 102L)));
        });
    }

    @Test
    void changesHaveTheRowBeforeAndAfter() {
        Topology topology = new Topology("app");
        topology.stream(ORDERS)
                .count("count")
                .changes()
                .map(change -> change.before() + ">" + change.after())
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        test.send(ORDERS, "a", "x").send(ORDERS, "a", "x").send(ORDERS, "b", "x");
        assertThat(test.values(OUT), containsInAnyOrder("null>1", "1>2", "null>1"));
    }

    @Test
    void twoStatesCannotHaveOneName() {
        KeyedStream<String, String> orders = new Topology("app").stream(ORDERS);
        orders.count("count");
        IllegalArgumentException e = assertThrows(IllegalArgumentException.class, () -> orders.count("count"));
        assertThat(e.getMessage(), containsString("Two states are called 'count'"));
    }

    @Test
    void aStateThatIsGoneStopsTheStartUnlessItIsDropped() {
        HeapStore store = new HeapStore();
        Topology before = new Topology("app");
        before.stream(ORDERS).count("count");
        Task task = task(before, store);
        task.add(record("orders", 0, 0, "a", "x"));
        task.run(0, 10);
        List<Row> rows = task.prepare();
        task.committed(rows, rows.size());

        Topology renamed = new Topology("app");
        renamed.stream(ORDERS).count("orders-of-customer");
        TaskFailure failure = assertThrows(TaskFailure.class, () -> task(renamed, store));
        assertThat(failure.getMessage(), containsString("State 'count' is in app.state, but not in this topology"));
        Topology other = new Topology("app");
        other.stream(ORDERS).latest("count", Serde.text());
        failure = assertThrows(TaskFailure.class, () -> task(other, store));
        assertThat(failure.getMessage(), containsString("was made by 'count' and is now one of 'latest'"));

        Task after = task(renamed.drop("count"), store);
        after.add(record("orders", 1, 0, "b", "x"));
        after.run(0, 10);
        after.committed(after.prepare(), 10);
        List<String> left = new ArrayList<>();
        store.forEach((key, value) -> left.add(text(key.array())));
        assertThat(left, containsInAnyOrder("\0porders", "\0s", "\u0012orders-of-customerb"));
    }

    @Test
    void aLargeStateIsDroppedInParts() {
        HeapStore store = new HeapStore();
        Topology before = new Topology("app");
        before.stream(ORDERS).count("count");
        Task task = task(before, store);
        for (int i = 0; i < 60_000; i++) {
            task.add(record("orders", i, 0, "key" + i, "x"));
        }
        task.run(0, 200_000);
        task.committed(task.prepare(), 1);

        Topology without = new Topology("app").drop("count");
        without.stream(ORDERS).to(OUT);
        Task after = task(without, store);
        List<Integer> sizes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            after.add(record("orders", 60_000 + i, 0, "a", "x"));
            after.run(0, 10);
            List<Row> rows = after.prepare();
            sizes.add(rows.size());
            after.committed(rows, i + 2);
        }
        // the position, and with the second part the list of states
        assertThat(sizes, contains(50_001, 10_002, 1));
        task(new Topology("app").onError(Errors.skip()), store);
    }

    private static Task task(Topology topology, HeapStore store) {
        return new Task(topology.plan(), 0, 1, Map.of("orders", 1), store, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
    }
}
