package io.jofka.spring;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Scope;

/** The beans of the starter. Spring destroys each before those that it depends on, so the client is the last. */
@AutoConfiguration
@EnableConfigurationProperties(JofkaProperties.class)
public final class JofkaAutoConfiguration {
    JofkaAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    JofkaConnectionDetails jofkaConnectionDetails(
            JofkaProperties properties, ObjectProvider<Credentials> credentials, ObjectProvider<SslBundles> bundles) {
        return new PropertiesConnectionDetails(properties, credentials, bundles);
    }

    @Bean
    @ConditionalOnMissingBean
    JofkaClient jofkaClient(
            JofkaConnectionDetails connection, JofkaProperties properties, ObjectProvider<ClientMetrics> metrics) {
        ClientConfig config = connection.clientConfig();
        return new JofkaClient(new ClientConfig(
                config.nodes(),
                config.credentials(),
                config.tls(),
                properties.connectTimeout(),
                properties.timeout(),
                metrics.getIfAvailable(() -> ClientMetrics.NONE)));
    }

    @Bean
    SharedProducers jofkaProducers(
            JofkaClient client, ObjectProvider<ProducerConfig> config, ConfigurableListableBeanFactory beans) {
        return new SharedProducers(client, config.getIfAvailable(ProducerConfig::new), new Serdes(beans));
    }

    /** Serves each injection of a producer for which the application has no bean of its own. */
    @Bean(destroyMethod = "")
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    @Fallback
    <K, V> Producer<K, V> jofkaProducer(SharedProducers producers, InjectionPoint target) {
        return producers.get(target);
    }

    @Bean
    JofkaHandlers jofkaHandlers(JofkaClient client, JofkaProperties properties, ConfigurableListableBeanFactory beans) {
        return new JofkaHandlers(new HandlerMethods(client, properties.stopTimeout(), beans), properties);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class MetricsConfiguration {
        @Bean
        @ConditionalOnMissingBean
        ClientMetrics jofkaMetrics(ObjectProvider<MeterRegistry> registries) {
            MeterRegistry registry = registries.getIfUnique();
            return registry == null ? ClientMetrics.NONE : new MicrometerMetrics(registry);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {
        @Bean
        @ConditionalOnEnabledHealthIndicator("jofka")
        @ConditionalOnMissingBean(name = "jofkaHealthIndicator")
        HealthIndicator jofkaHealthIndicator(JofkaHandlers handlers) {
            return new JofkaHealthIndicator(handlers);
        }
    }
}
