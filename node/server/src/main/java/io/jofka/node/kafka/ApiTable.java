package io.jofka.node.kafka;

import io.jofka.node.common.Invariant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** All supported APIs by key. Immutable. */
public final class ApiTable {
    private final List<ServedApi<?>> ordered;
    private final @Nullable ServedApi<?>[] byKey;

    public ApiTable(Collection<ServedApi<?>> apis) {
        this.ordered = new ArrayList<>(apis);
        ordered.sort(Comparator.comparingInt(api -> api.key().id));
        this.byKey = new ServedApi<?>[ordered.getLast().key().id + 1];
        for (ServedApi<?> api : ordered) {
            Invariant.check(byKey[api.key().id] == null, "%s is registered twice", api.key());
            byKey[api.key().id] = api;
        }
    }

    /** All APIs, sorted by key. */
    public List<ServedApi<?>> all() {
        return List.copyOf(ordered);
    }

    @Nullable
    ServedApi<?> find(short key) {
        return key >= 0 && key < byKey.length ? byKey[key] : null;
    }

    /** Returns the rights for a supported API. */
    public ApiRights rights(ApiKeys api) {
        return Objects.requireNonNull(find(api.id), () -> api + " is not supported")
                .rights();
    }
}
