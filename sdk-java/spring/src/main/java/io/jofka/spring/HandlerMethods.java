package io.jofka.spring;

import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Listener;
import io.jofka.sdk.ListenerBuilder;
import io.jofka.sdk.Worker;
import io.jofka.sdk.WorkerBuilder;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Finds the annotated methods of all beans, and turns their attributes into the builders of the SDK. */
final class HandlerMethods {
    private final JofkaClient client;
    private final Duration stopTimeout;
    private final ConfigurableListableBeanFactory beans;
    private final Serdes serdes;

    HandlerMethods(JofkaClient client, Duration stopTimeout, ConfigurableListableBeanFactory beans) {
        this.client = client;
        this.stopTimeout = stopTimeout;
        this.beans = beans;
        this.serdes = new Serdes(beans);
    }

    List<Endpoint> findAll() {
        List<Endpoint> found = new ArrayList<>();
        for (String bean : beans.getBeanNamesForType(Object.class)) {
            Class<?> type =
                    ScopedProxyUtils.isScopedTarget(bean) ? null : AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null && !type.getName().startsWith("org.springframework.")) {
                annotatedMethods(type).forEach(method -> found.add(endpoint(bean, type, method)));
            }
        }
        return found;
    }

    private static Set<Method> annotatedMethods(Class<?> type) {
        ReflectionUtils.MethodFilter isAnnotated =
                method -> AnnotatedElementUtils.hasAnnotation(method, JofkaListener.class)
                        || AnnotatedElementUtils.hasAnnotation(method, JofkaWorker.class);
        return MethodIntrospector.selectMethods(type, isAnnotated);
    }

    private Endpoint endpoint(String bean, Class<?> type, Method method) {
        String name = bean + "." + method.getName();
        JofkaListener listener = AnnotatedElementUtils.findMergedAnnotation(method, JofkaListener.class);
        JofkaWorker worker = AnnotatedElementUtils.findMergedAnnotation(method, JofkaWorker.class);
        try {
            HandlerMethod handler = new HandlerMethod(beans.getBean(bean), type, method);
            if (listener != null && worker == null) {
                return new Endpoint(name, listener(listener, handler));
            }
            if (worker != null && listener == null) {
                return new Endpoint(name, worker(worker, handler));
            }
            throw new IllegalArgumentException("It must be either a listener or a worker, not both.");
        } catch (RuntimeException mistake) {
            throw new IllegalStateException(
                    "The method " + type.getName() + "." + method.getName() + " cannot handle records: "
                            + mistake.getMessage(),
                    mistake);
        }
    }

    private Supplier<Endpoint.Running> listener(JofkaListener attributes, HandlerMethod handler) {
        Assert.isTrue(!handler.takesJob(), "Only a worker can take a Job; take a ConsumerRecord instead.");
        String[] topics = Arrays.stream(attributes.topics())
                .flatMap(list -> Arrays.stream(StringUtils.tokenizeToStringArray(text(list), ",")))
                .toArray(String[]::new);
        String pattern = text(attributes.topicPattern());
        Assert.isTrue((topics.length == 0) != pattern.isEmpty(), "It needs either topics or a topicPattern.");
        ConsumerConfig config = new ConsumerConfig(required("group", attributes.group()));
        value(attributes.from(), ConsumerConfig.From.class).ifPresent(config::from);
        ListenerBuilder<Object, Object> builder = client.<Object, Object>listener(
                        config, serdes.of(handler.keyType()), serdes.of(handler.valueType()))
                .stopTimeout(stopTimeout)
                .backoff(duration("backoff", attributes.backoff()), duration("maxBackoff", attributes.maxBackoff()))
                .retryIf(failure -> Arrays.stream(attributes.noRetryFor()).noneMatch(type -> type.isInstance(failure)));
        if (pattern.isEmpty()) {
            builder.topics(topics);
        } else {
            builder.topicsMatching(pattern);
        }
        value(attributes.concurrency(), Integer.class).ifPresent(builder::concurrency);
        value(attributes.maxAttempts(), Integer.class).ifPresent(builder::maxAttempts);
        value(attributes.deadLetterTopic(), String.class).ifPresent(builder::deadLetterTopic);
        value(attributes.unreadable(), Listener.Unreadable.class).ifPresent(builder::unreadable);
        value(attributes.maxHandlerTime(), Duration.class).ifPresent(builder::maxHandlerTime);
        return () -> {
            Listener listener = builder.start(handler::handleRecord);
            return new Endpoint.Running(listener::problem, listener::close);
        };
    }

    private Supplier<Endpoint.Running> worker(JofkaWorker attributes, HandlerMethod handler) {
        WorkerBuilder<Object, Object> builder = client.worker(
                required("queue", attributes.queue()), serdes.of(handler.keyType()), serdes.of(handler.valueType()));
        value(attributes.concurrency(), Integer.class).ifPresent(builder::concurrency);
        value(attributes.lockTime(), Duration.class).ifPresent(builder::lockTime);
        value(attributes.maxJobTime(), Duration.class).ifPresent(builder::maxJobTime);
        return () -> {
            Worker worker = builder.start(handler::handleJob);
            return new Endpoint.Running(worker::problem, worker::close);
        };
    }

    private String required(String name, String attribute) {
        String text = text(attribute);
        Assert.hasText(text, "The attribute '" + name + "' is empty.");
        return text;
    }

    private Duration duration(String name, String attribute) {
        return DurationStyle.detectAndParse(required(name, attribute));
    }

    private <T> Optional<T> value(String attribute, Class<T> type) {
        return Optional.of(text(attribute))
                .filter(text -> !text.isEmpty())
                .map(text -> ApplicationConversionService.getSharedInstance().convert(text, type));
    }

    /** Resolves placeholders and expressions. */
    private String text(String attribute) {
        String text = new EmbeddedValueResolver(beans).resolveStringValue(attribute);
        Assert.isTrue(text == null || !text.contains("${"), () -> "No property has a value for '" + text + "'.");
        return text == null ? "" : text.strip();
    }
}
