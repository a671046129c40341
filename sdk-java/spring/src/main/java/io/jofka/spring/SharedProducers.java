package io.jofka.spring;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.Serde;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.ResolvableType;

/**
 * Owns one producer for each pair of key and value types. Spring destroys it after the handlers and the web server have stopped,
 * and after the beans that have one of its producers.
 */
final class SharedProducers implements DisposableBean {
    private final JofkaClient client;
    private final ProducerConfig config;
    private final Serdes serdes;
    private final Map<String, Producer<?, ?>> producers = new ConcurrentHashMap<>();

    SharedProducers(JofkaClient client, ProducerConfig config, Serdes serdes) {
        this.client = client;
        this.config = config;
        this.serdes = serdes;
    }

    @SuppressWarnings("unchecked")
    <K, V> Producer<K, V> get(InjectionPoint target) {
        ResolvableType type =
                ((DependencyDescriptor) target).getResolvableType().as(Producer.class);
        Serde<K> keys = serdes.of(type.getGeneric(0));
        Serde<V> values = serdes.of(type.getGeneric(1));
        return (Producer<K, V>)
                producers.computeIfAbsent(type.toString(), name -> client.producer(config, keys, values));
    }

    @Override
    public void destroy() {
        producers.values().forEach(Producer::close);
    }
}
