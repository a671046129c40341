package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.model.NodePage;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterAddressesTest {
    private static final URI GIVEN = URI.create("http://gateway/jofka");
    private static final URI SECOND = URI.create("http://n2:8080");

    /** Who responds at an address. */
    private final Map<URI, String> network = new HashMap<>();

    private final List<HttpRequest> sent = new ArrayList<>();
    private final List<Runnable> probes = new ArrayList<>();
    private long nanos;
    private final ClusterAddresses addresses =
            new ClusterAddresses(new Network(), List.of(GIVEN), probes::add, () -> nanos);

    private final class Network implements Transport {
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws IOException {
            sent.add(request);
            return from(Optional.ofNullable(network.get(node)).orElseThrow(() -> new NotSent("no route")), 0);
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("nobody opens a stream");
        }

        @Override
        public void close() {}
    }

    private static HttpResponse from(String identity, long index) {
        Map<String, String> headers = Map.of("Jofka-Node", identity, "Jofka-Metadata-Index", Long.toString(index));
        return new HttpResponse(200, name -> Optional.ofNullable(headers.get(name)), new byte[0]);
    }

    private void advertise(String... hosts) throws IOException {
        advertise(addresses, hosts);
    }

    private static void advertise(ClusterAddresses to, String... hosts) throws IOException {
        String nodes = IntStream.range(0, hosts.length)
                .mapToObj(i -> "{\"id\":%d,\"endpoints\":[{\"listener\":\"rest\",\"host\":\"%s\",\"port\":8080}]}"
                        .formatted(i + 1, hosts[i]))
                .collect(Collectors.joining(",", "{\"items\":[", "]}"));
        to.onResponse(GIVEN, from("ours/1", 0));
        to.setNodes(Json.read(nodes.getBytes(StandardCharsets.UTF_8), NodePage.class)
                .items());
    }

    /** The address of a node after the probes that asking for it has started. */
    private URI probed(int node) {
        addresses.of(node);
        List.copyOf(probes).forEach(Runnable::run);
        probes.clear();
        return addresses.of(node);
    }

    @Test
    void anAdvertisedAddressIsUsedOnlyAfterAProbeWithoutCredentials() throws IOException {
        network.put(SECOND, "ours/2");
        advertise("n1", "n2");

        assertThat(addresses.of(2), is(GIVEN));
        assertThat(probed(2), is(SECOND));
        assertThat(
                sent.stream()
                        .map(request -> request.headers().get("Authorization"))
                        .toList(),
                contains(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"theirs/2", "ours/1", ""})
    void anAddressOfAnotherClusterNodeOrProgramIsLeftAlone(String responder) throws IOException {
        network.put(SECOND, responder);
        advertise("n1", "n2");

        assertThat(probed(2), is(GIVEN));
        addresses.onNoResponse(GIVEN);
        assertThat(addresses.any(), is(GIVEN));
    }

    @Test
    void anAdvertisedAddressHasTlsIfAnyGivenOneHas() throws IOException {
        URI secure = URI.create("https://n2:8080");
        network.putAll(Map.of(SECOND, "ours/2", secure, "ours/2"));
        var mixed = new ClusterAddresses(
                new Network(), List.of(GIVEN, URI.create("https://n1:8080")), Runnable::run, () -> nanos);
        advertise(mixed, "n1", "n2");

        assertThat(mixed.of(2), is(secure));
    }

    @Test
    void anUnreachableAddressIsProbedLessAndLessOften() throws IOException {
        advertise("n1", "n2");
        for (int tick = 0; tick < 600; tick++) {
            assertThat(probed(2), is(GIVEN));
            nanos += Duration.ofMillis(100).toNanos();
        }

        assertThat(sent, hasSize(11));
    }

    @Test
    void anAddressLosesItsTrustWhenItIsIdleFailsOrChangesHands() throws IOException {
        network.put(SECOND, "ours/2");
        advertise("n1", "n2");
        List<URI> afterwards = new ArrayList<>();

        assertThat(probed(2), is(SECOND));
        nanos += Duration.ofMinutes(1).toNanos();
        afterwards.add(addresses.of(2));
        assertThat(probed(2), is(SECOND));
        nanos += Duration.ofSeconds(1).toNanos();
        addresses.onNoResponse(SECOND);
        afterwards.add(addresses.of(2));
        assertThat(probed(2), is(SECOND));
        assertThrows(IOException.class, () -> addresses.onResponse(SECOND, from("theirs/2", 0)));
        afterwards.add(addresses.of(2));

        assertThat(afterwards, everyItem(is(GIVEN)));
    }

    @Test
    void anotherNodeTakesOverFromTheGivenAddress() throws IOException {
        network.put(SECOND, "ours/2");
        advertise("n1", "n2");
        addresses.onNoResponse(GIVEN);
        probes.forEach(Runnable::run);
        addresses.onNoResponse(GIVEN);

        assertThat(addresses.any(), is(SECOND));
    }

    @Test
    void aNewClusterAtTheGivenAddressHasItsOwnMetadataIndex() throws IOException {
        addresses.onResponse(GIVEN, from("ours/1", 129));
        addresses.onResponse(GIVEN, from("ours/2", 9));
        assertThat(addresses.metadataIndex(), is(129L));

        addresses.onResponse(GIVEN, from("new/1", 0));
        assertThat(addresses.metadataIndex(), is(0L));
    }

    @Test
    void hostsAreWrittenAsUrisHaveThem() throws IOException {
        network.put(URI.create("http://[::1]:8080"), "ours/1");
        advertise("::1", "my_node", "n 3");

        assertThat(List.of(probed(1), probed(2), probed(3)), contains(URI.create("http://[::1]:8080"), GIVEN, GIVEN));
    }
}
