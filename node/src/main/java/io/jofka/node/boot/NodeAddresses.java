package io.jofka.node.boot;

import io.jofka.node.kafka.BindAddress;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where a node listens and which addresses it advertises. The addresses for clients and for other nodes are independent:
 * a container may tell clients {@code localhost}, at which other nodes would find themselves.
 *
 * @param kafka the Kafka listeners, each with the host that it advertises
 * @param clientHost host at which clients reach REST and, by default, the Kafka listeners
 * @param restPort port at which clients reach REST; 0 for the one that it listens on
 * @param peerHost host at which other nodes reach this one
 */
record NodeAddresses(List<KafkaListenerSpec> kafka, String clientHost, int restPort, String peerHost) {
    private static final String CLIENTS = "jofka.advertised-address";
    private static final String PEERS = "jofka.peer.advertised-address";

    /** @throws Settings.BadSettings with all addresses that cannot be used */
    static NodeAddresses of(Settings settings, ThisMachine machine) {
        List<String> faults = new ArrayList<>();
        for (String key : List.of(CLIENTS, PEERS)) {
            String host = settings.text(key);
            if (!host.isEmpty()) {
                ListenAddress.advertisedFault(host).ifPresent(fault -> faults.add(key + "=" + host + " " + fault));
            }
        }
        AccessSettings.fault(settings).ifPresent(faults::add);
        List<KafkaListenerSpec> specs = KafkaListenerSpecs.of(settings, faults);
        if (!faults.isEmpty()) {
            throw new Settings.BadSettings(faults);
        }
        String configured = settings.text(CLIENTS);
        String bound = settings.text("server.address");
        List<KafkaListenerSpec> kafka = new ArrayList<>();
        for (KafkaListenerSpec spec : specs) {
            String host = spec.advertisedHost().isEmpty()
                    ? ListenAddress.advertised(configured, spec.bind().host(), machine)
                    : spec.advertisedHost();
            kafka.add(new KafkaListenerSpec(spec.bind(), host, spec.advertisedPort()));
        }
        return new NodeAddresses(
                List.copyOf(kafka),
                ListenAddress.advertised(configured, bound, machine),
                settings.integer("jofka.rest.advertised-port"),
                peerHost(settings.text(PEERS), configured, bound, machine));
    }

    /** Without a setting of its own, the address for clients is used unless it is a loopback address. */
    private static String peerHost(String own, String clients, String bound, ThisMachine machine) {
        boolean shared = own.isEmpty() && !ListenAddress.isLoopback(clients);
        return ListenAddress.advertised(shared ? clients : own, bound, machine);
    }

    List<BindAddress> binds() {
        return kafka.stream().map(KafkaListenerSpec::bind).toList();
    }

    /** The first address that other machines can reach. */
    Optional<String> exposed(String restAddress) {
        return ListenAddress.isLoopback(restAddress)
                ? binds().stream()
                        .filter(bind -> !ListenAddress.isLoopback(bind.host()))
                        .map(bind -> "The address " + bind.host() + " of the listener " + bind.listener())
                        .findFirst()
                : Optional.of("server.address=" + restAddress);
    }

    /**
     * What the listeners for clients advertise, REST first, then {@link io.jofka.node.kafka.KafkaConfig#LISTENER}.
     *
     * @param kafkaPorts the port that each Kafka listener uses
     */
    List<Advertised> advertised(int openRestPort, Map<String, Integer> kafkaPorts) {
        List<Advertised> all = new ArrayList<>();
        all.add(Advertised.of("rest", clientHost, restPort, openRestPort));
        for (KafkaListenerSpec spec : kafka) {
            String name = spec.bind().listener();
            all.add(Advertised.of(
                    name, spec.advertisedHost(), spec.advertisedPort(), kafkaPorts.getOrDefault(name, 0)));
        }
        return all;
    }

    /** What a listener advertises, and the port that it uses on this machine. */
    record Advertised(String listener, Endpoint endpoint, int openPort) {
        private static Advertised of(String listener, String host, int port, int openPort) {
            return new Advertised(listener, new Endpoint(host, port == 0 ? openPort : port), openPort);
        }
    }
}
