package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.ListenerProtocol;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.settings.Settings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeAddressesTest {
    private static final ThisMachine NODE_1 = new ThisMachine(() -> Optional.of("node1"), Stream::of);

    private static Settings settings(String... pairs) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            values.put(pairs[i], pairs[i + 1]);
        }
        return SettingsReader.read(key -> Optional.ofNullable(values.get(key)), List.of());
    }

    private static NodeAddresses of(String... pairs) {
        return NodeAddresses.of(settings(pairs), NODE_1);
    }

    private static String fault(String... pairs) {
        return String.join(
                "; ", assertThrows(Settings.BadSettings.class, () -> of(pairs)).faults());
    }

    private static Stream<InetAddress> addresses(String... texts) {
        return Stream.of(texts).map(text -> {
            try {
                return InetAddress.getByName(text);
            } catch (UnknownHostException failure) {
                throw new AssertionError(failure);
            }
        });
    }

    @Test
    void aNodeOnLoopbackAdvertisesLoopback() {
        NodeAddresses addresses = of();
        assertThat(addresses.clientHost(), is("127.0.0.1"));
        assertThat(addresses.peerHost(), is("127.0.0.1"));
        assertThat(
                addresses.advertised(8080, Map.of("kafka", 9092)),
                contains(
                        new Advertised("rest", new Endpoint("127.0.0.1", 8080), 8080),
                        new Advertised("kafka", new Endpoint("127.0.0.1", 9092), 9092)));
    }

    @Test
    void aNodeOnAllInterfacesAdvertisesItsHostName() {
        NodeAddresses addresses = of("server.address", "0.0.0.0");
        assertThat(addresses.clientHost(), is("node1"));
        assertThat(addresses.peerHost(), is("node1"));
    }

    @Test
    void aMachineWithoutAKnownNameIsReachedAtAnAddress() {
        assertThat(
                new ThisMachine(Optional::empty, () -> addresses("127.0.0.1", "fe80::1", "2001:db8::7", "10.0.0.7"))
                        .host(),
                is("10.0.0.7"));
        assertThat(new ThisMachine(Optional::empty, () -> addresses("::1", "127.0.0.1")).host(), is("127.0.0.1"));
    }

    /** Other nodes would connect to themselves at the localhost that clients outside a container use. */
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0,localhost,'',node1",
        "0.0.0.0,kafka.example.com,'',kafka.example.com",
        "10.0.0.5,localhost,'',10.0.0.5",
        "127.0.0.2,localhost,'',127.0.0.2",
        "0.0.0.0,kafka.example.com,node-1.internal,node-1.internal"
    })
    void otherNodesHaveAnAddressOfTheirOwn(String bound, String clients, String peers, String expected) {
        NodeAddresses addresses = of(
                "server.address", bound, "jofka.advertised-address", clients, "jofka.peer.advertised-address", peers);
        assertThat(addresses.clientHost(), is(clients));
        assertThat(addresses.peerHost(), is(expected));
    }

    @Test
    void anAddressThatNobodyCanConnectToIsNotAdvertised() {
        assertThat(
                fault("jofka.advertised-address", "0.0.0.0", "jofka.peer.advertised-address", "::"),
                is("jofka.advertised-address=0.0.0.0 cannot be advertised: it stands for all interfaces. Set the host"
                        + " name of this node; jofka.peer.advertised-address=:: cannot be advertised: it stands for all"
                        + " interfaces. Set the host name of this node"));
        assertThat(fault("jofka.advertised-address", "localhost:9092"), containsString("without a port"));
        assertThat(fault("jofka.kafka.outside", "0.0.0.0:9094"), containsString("it stands for all interfaces"));
        assertThat(
                fault("jofka.listeners", "kafka-b=PLAINTEXT://0.0.0.0:9094@[::]:9094"),
                containsString("it stands for all interfaces"));
    }

    @Test
    void theOutsideListenerAdvertisesExactlyWhatItIsGiven() {
        NodeAddresses addresses = of(
                "server.node-id",
                "3",
                "server.address",
                "0.0.0.0",
                "jofka.kafka.outside",
                "kafka-{node}.example.com:1909{node}");
        assertThat(
                addresses.binds(),
                contains(
                        new BindAddress("kafka", "0.0.0.0", 9092), new BindAddress("kafka-outside", "0.0.0.0", 19093)));
        List<Advertised> advertised = addresses.advertised(8080, Map.of("kafka", 9092, "kafka-outside", 19093));
        assertThat(advertised.get(1).endpoint(), is(new Endpoint("node1", 9092)));
        assertThat(advertised.get(2).endpoint(), is(new Endpoint("kafka-3.example.com", 19093)));
    }

    @Test
    void listenersAreRead() {
        NodeAddresses addresses = of(
                "jofka.advertised-address",
                "told.example.com",
                "jofka.listeners",
                "kafka-b=PLAINTEXT://[::1]:9094@[2001:db8::7]:19094, kafka-c=PLAINTEXT://:0,"
                        + "kafka=PLAINTEXT://10.0.0.5:9093");
        assertThat(
                addresses.binds(),
                contains(
                        new BindAddress("kafka", "10.0.0.5", 9093),
                        new BindAddress("kafka-b", "::1", 9094),
                        new BindAddress("kafka-c", "127.0.0.1", 0)));
        assertThat(
                addresses.advertised(8080, Map.of("kafka", 9093, "kafka-b", 9094, "kafka-c", 33333)).stream()
                        .map(Advertised::endpoint)
                        .toList(),
                contains(
                        new Endpoint("told.example.com", 8080),
                        new Endpoint("told.example.com", 9093),
                        new Endpoint("2001:db8::7", 19094),
                        new Endpoint("told.example.com", 33333)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "9094 | is not of the form",
                "kafka-b=PLAINTEXT://a:9094@b | is not of the form",
                "rest=PLAINTEXT://a:9094 | 'rest' must be kafka, or kafka- followed by",
                "kafka-b=SASL_SSL://a:9094 | uses SASL_SSL, which needs the setting jofka.tls.dir",
                "kafka-b=SSL://a:9094 | uses SSL, which needs the setting jofka.tls.dir",
                "kafka-b=HTTP://a:9094 | uses the unknown protocol HTTP",
                "kafka-b=PLAINTEXT://a:99999 | has a port that is not between 0 and 65535",
                "kafka-b=PLAINTEXT://a:9094@b:0 | has a port that is not between 1 and 65535",
                "kafka-b=PLAINTEXT://a:1,kafka-b=PLAINTEXT://a:2 | names kafka-b twice",
                "kafka-b=PLAINTEXT://0.0.0.0:9092 | the listeners kafka and kafka-b both use port 9092"
            })
    void whatIsNoListenerIsRefused(String listeners, String reason) {
        assertThat(fault("jofka.listeners", listeners), containsString(reason));
    }

    @Test
    void withKeysClientsUseTlsUnlessAListenerSaysOtherwise() {
        NodeAddresses addresses = of(
                "jofka.tls.dir",
                "keys",
                "jofka.kafka.outside",
                "localhost:19092",
                "jofka.listeners",
                "kafka-plain=PLAINTEXT://127.0.0.1:9094");
        assertThat(
                addresses.binds().stream().map(BindAddress::protocol).toList(),
                contains(ListenerProtocol.SSL, ListenerProtocol.PLAINTEXT, ListenerProtocol.SSL));
    }

    @Test
    void settingsThatContradictEachOtherAreRefused() {
        assertThat(
                fault("jofka.kafka.port", "9095", "jofka.listeners", "kafka=PLAINTEXT://127.0.0.1:9093"),
                containsString("jofka.kafka.port=9095 contradicts the listener kafka"));
        assertThat(
                fault("jofka.kafka.outside", "a:1", "jofka.listeners", "kafka-outside=PLAINTEXT://127.0.0.1:9093"),
                containsString("both define the listener kafka-outside"));
        assertThat(fault("jofka.kafka.outside", "localhost"), containsString("such as localhost:19092"));
    }

    @Test
    void anyListenerCanExposeANode() {
        assertThat(of().exposed("127.0.0.1"), is(Optional.empty()));
        assertThat(of("server.address", "10.0.0.5").exposed("10.0.0.5"), is(Optional.of("server.address=10.0.0.5")));
        assertThat(
                of("jofka.listeners", "kafka-b=PLAINTEXT://10.0.0.5:9094").exposed("127.0.0.1"),
                is(Optional.of("The address 10.0.0.5 of the listener kafka-b")));
    }

    @Test
    void theReadyLineSaysWhatIsAdvertisedIfPortsAreMapped() {
        assertThat(
                ReadyLine.of("http", "127.0.0.1", of().advertised(8080, Map.of("kafka", 9092)), 1.234),
                is("ready rest=http://127.0.0.1:8080 kafka=127.0.0.1:9092 in 1.23 s; API page"
                        + " http://127.0.0.1:8080/openapi/ui"));
        NodeAddresses mapped = of(
                "server.address",
                "0.0.0.0",
                "jofka.advertised-address",
                "kafka.example.com",
                "jofka.kafka.advertised-port",
                "19092");
        assertThat(
                ReadyLine.of("http", "127.0.0.1", mapped.advertised(8080, Map.of("kafka", 9092)), 1),
                is("ready rest=http://kafka.example.com:8080 kafka=127.0.0.1:9092 in 1.00 s; API page"
                        + " http://kafka.example.com:8080/openapi/ui; advertised rest=kafka.example.com:8080"
                        + " kafka=kafka.example.com:19092"));
    }

    @Test
    void aStartingNodeNamesTheControllersThatDoNotAnswer() {
        ClusterSettings cluster =
                ClusterSettings.of(settings("server.cluster.peers", "1@a:7,2@b:8,3@c:9", "jofka.cluster.id", "x"));
        Map<Integer, String> failures = new HashMap<>(Map.of(2, "b is away", 3, "c is away"));
        ControllerWait wait = new ControllerWait(cluster, 1, id -> Optional.ofNullable(failures.get(id)));
        assertThat(List.of(wait.missing().split(",")), containsInAnyOrder("2@b:8", "3@c:9"));
        assertThat(wait.report(), is("waiting for the controllers: b is away; c is away"));
        failures.remove(2);
        assertThat(wait.missing(), is("3@c:9"));
        failures.clear();
        assertThat(wait.report(), containsString("to elect a leader"));
        failures.put(3, "c is away again");
        wait.found();
        assertThat(wait.missing(), is(""));
    }
}
