package io.jofka.node.server;

import io.helidon.webserver.http.HttpService;
import io.jofka.node.common.Invariant;
import io.jofka.node.kafka.ApiTable;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.CoordinatorKeyType;
import io.jofka.node.kafka.handler.ProtocolApis;
import io.jofka.node.rest.data.RouteTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** What the features serve. They register it while they are created, on one thread. */
public final class Extensions {
    private final Platform platform;
    private final RouteTable routes;
    private final List<ServedApi<?>> apis = new ArrayList<>();
    private final Map<Byte, CoordinatorKeyType> keyTypes = new HashMap<>();
    private final Map<Class<?>, Object> injectable = new HashMap<>();
    private final Map<String, HttpService> services = new LinkedHashMap<>();
    private final List<LossListener> lossListeners = new ArrayList<>();
    private Function<String, List<String>> topicsOfGroups = _ -> List.of();
    private IntFunction<CompletableFuture<Boolean>> storeReadiness = _ -> CompletableFuture.completedFuture(false);

    public Extensions(Platform platform) {
        this.platform = platform;
        this.routes = new RouteTable(platform.data().metrics());
        provide(Platform.class, platform).provide(LossListener.class, lossListeners());
    }

    /** Adds APIs to the Kafka protocol. */
    public void kafkaApis(List<ServedApi<?>> more) {
        apis.addAll(more);
    }

    /** Replaces the APIs that earlier features have added. */
    public void changeKafkaApis(UnaryOperator<ServedApi<?>> change) {
        apis.replaceAll(change);
    }

    /** Adds a type of key to FindCoordinator. */
    public void coordinatorKeyType(int id, CoordinatorKeyType type) {
        Invariant.check(keyTypes.put((byte) id, type) == null, "key type %d is registered twice", id);
    }

    /** The REST data path, for operations that are frequent or stream. */
    public RouteTable routes() {
        return routes;
    }

    /** Makes a service injectable into the {@link FeatureType#beans beans} of all features. */
    public <T> Extensions provide(Class<T> type, T service) {
        Invariant.check(injectable.put(type, service) == null, "%s is provided twice", type);
        return this;
    }

    /** The service of an earlier feature that implements an interface of a later one. */
    public <T> T provided(Class<T> type) {
        return type.cast(Objects.requireNonNull(injectable.get(type), type.getName()));
    }

    /** Adds a service that handles everything below a path. */
    public void service(String path, HttpService service) {
        Invariant.check(services.put(path, service) == null, "%s is registered twice", path);
    }

    /** Names the topics whose records the configuration of a group can send elsewhere. */
    public void topicsOfGroups(Function<String, List<String>> topics) {
        topicsOfGroups = topics;
    }

    public List<String> topicsOfGroup(String group) {
        return topicsOfGroups.apply(group);
    }

    /** Tells whether a node can serve tiered partitions. The futures must not fail. */
    public void storeReadiness(IntFunction<CompletableFuture<Boolean>> isReady) {
        storeReadiness = isReady;
    }

    public CompletableFuture<Boolean> isStoreReady(int node) {
        return storeReadiness.apply(node);
    }

    public void beforeLoss(LossListener listener) {
        lossListeners.add(listener);
    }

    /** Calls the listeners of all features. */
    public LossListener lossListeners() {
        return (topic, partition) -> lossListeners.forEach(listener -> listener.beforeLoss(topic, partition));
    }

    public ApiTable apiTable() {
        return ProtocolApis.with(apis, keyTypes, platform.nodeId(), platform.images());
    }

    /** The provided services by their types. */
    public Map<Class<?>, Object> injectable() {
        return injectable;
    }

    public Map<String, HttpService> services() {
        return services;
    }
}
