package io.jofka.tests.workload;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The clients of one round of a run: producers of every kind and readers of both protocols, all at the same time. */
public final class Workload {
    /** Acknowledgements after which a burst is under way. */
    private static final int BURST_RECORDS = 300;

    private final History history;
    private final Rates rates;
    private final List<Client> producers = new ArrayList<>();
    private final List<Client> readers = new ArrayList<>();

    /**
     * Starts the clients at full speed. {@code round} is part of their names, so that each round has its own clients.
     */
    public Workload(Target target, int round, int fill) {
        this(target, Integer.toString(round), Load.full(fill));
    }

    /** Starts the clients, including kcat if it is installed. {@code round} is part of their names. */
    public Workload(Target target, String round, Load load) {
        history = target.history();
        rates = new Rates(load);
        int fill = load.fill();
        String suffix = "-" + round;
        producers.add(new RestProducer(target, "rest-plain" + suffix, RestProducer.Safety.PLAIN, fill, rates, 0));
        producers.add(
                new RestProducer(target, "rest-sequences" + suffix, RestProducer.Safety.SEQUENCES, fill, rates, 1));
        producers.add(new RestProducer(target, "rest-key" + suffix, RestProducer.Safety.KEY, fill, rates, 2));
        producers.add(new KafkaClientProducer(target, "kafka-plain" + suffix, "none", fill, rates));
        producers.add(new KafkaClientProducer(target, "kafka-lz4" + suffix, "lz4", fill, rates));
        if (Commands.find("kcat").isPresent()) {
            producers.add(new KcatProducer(target, "kcat" + suffix, fill));
        }
        readers.add(new Readers.Following(target, "kafka-reader" + suffix));
        readers.add(new Readers.Paging(target, "rest-reader" + suffix, rates));
        producers.forEach(Client::start);
        readers.forEach(Client::start);
    }

    /** Raises the rates of the producers for the next seconds, so that a fault meets requests in flight. */
    public void startBurst() {
        rates.burst();
    }

    /** Starts a burst and waits until it is under way. It lasts for some seconds from then on. */
    public void burst() {
        long before = history.acked();
        Await.until(Client.PATIENCE, BURST_RECORDS + " acknowledgements in a burst", () -> {
            check();
            startBurst();
            return history.acked() >= before + BURST_RECORDS;
        });
    }

    /** Names of all producers. */
    public Set<String> producers() {
        return producers.stream().map(client -> client.name).collect(Collectors.toSet());
    }

    /** Throws the first unexpected exception of any client so far, if there is one. */
    public void check() {
        producers.forEach(Client::check);
        readers.forEach(Client::check);
    }

    /**
     * Stops the producers, once all their records have an outcome, then the readers. Throws unexpected exceptions of
     * any client.
     */
    public void end() {
        producers.forEach(Client::stopSoon);
        producers.forEach(Client::end);
        readers.forEach(Client::end);
    }

    /** Stops all clients and ignores their exceptions. */
    public void abandon() {
        List<Client> all = new ArrayList<>(producers);
        all.addAll(readers);
        all.forEach(Client::stopSoon);
        for (Client client : all) {
            try {
                client.end();
            } catch (AssertionError e) {
                // already reported, or a consequence of an earlier failure
            }
        }
    }
}
