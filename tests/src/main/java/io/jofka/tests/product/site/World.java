package io.jofka.tests.product.site;

import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.TestCalendar;
import io.jofka.tests.product.model.Model;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Everything that the actions of one run share. For one thread. */
public final class World implements AutoCloseable {
    private final List<Site> sites;
    private final Model model;
    private final Map<String, Object> clients = new LinkedHashMap<>();
    private Site site;
    private int ids;

    /** The clients begin at the first of one or two sites. */
    public World(List<Site> sites) {
        this.sites = List.copyOf(sites);
        this.site = sites.getFirst();
        if (hasTwoSites()) {
            other().cluster().shareCalendar(calendar());
            other().connectTo(site);
            site.connectTo(other());
        }
        this.model = new Model(calendar());
    }

    /** The site that clients and actions use now. */
    public Site site() {
        return site;
    }

    public List<Site> sites() {
        return sites;
    }

    public boolean hasTwoSites() {
        return sites.size() == 2;
    }

    public Site other() {
        return sites.get(1 - sites.indexOf(site));
    }

    /** Runs clients or actions at the given site. */
    public void at(Site visited, Runnable visit) {
        Site home = site;
        site = visited;
        try {
            visit.run();
        } finally {
            site = home;
        }
    }

    /** From now on, clients and actions use the other site. Only the clients of these types live on. */
    public void switchSites(Set<Class<?>> surviving) {
        Background.forEach(
                clients(AutoCloseable.class).stream()
                        .filter(client -> !surviving.contains(client.getClass()))
                        .toList(),
                AutoCloseable::close);
        clients.values().removeIf(client -> !surviving.contains(client.getClass()));
        site = other();
    }

    public Api api() {
        return site.api();
    }

    public Model model() {
        return model;
    }

    public TestCalendar calendar() {
        return site.cluster().calendar();
    }

    /** A number that this run has not used before. */
    public int nextId() {
        return ++ids;
    }

    /** A client that outlives its step. If it is {@link AutoCloseable}, it is closed with the world. */
    public <T> T client(Class<T> type, String name, Supplier<T> create) {
        return existingClient(type, name).orElseGet(() -> {
            T client = create.get();
            clients.put(type.getName() + " " + name, client);
            return client;
        });
    }

    public <T> Optional<T> existingClient(Class<T> type, String name) {
        return Optional.ofNullable(clients.get(type.getName() + " " + name)).map(type::cast);
    }

    public <T> List<T> clients(Class<T> type) {
        return clients.values().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    @Override
    public void close() {
        Site first = site;
        try (first;
                Site _ = hasTwoSites() ? other() : null) {
            Background.forEach(clients(AutoCloseable.class), AutoCloseable::close);
        }
    }
}
