package io.jofka.tests.product.site;

import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.TestCalendar;
import io.jofka.tests.product.model.Model;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Everything that the actions of one run share. For one thread. */
public final class World implements AutoCloseable {
    private final Site site;
    private final Model model;
    private final Map<String, Object> clients = new LinkedHashMap<>();
    private int ids;

    public World(Site site) {
        this.site = site;
        this.model = new Model(calendar());
    }

    public Site site() {
        return site;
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
        try (site) {
            Background.forEach(clients(AutoCloseable.class), AutoCloseable::close);
        }
    }
}
