package io.jofka.spring;

import io.jofka.sdk.Serde;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/** Selects the serde for a declared type: a {@code Serde} bean of that type, text, bytes, or else JSON. */
record Serdes(BeanFactory beans) {
    @SuppressWarnings("unchecked")
    <T> Serde<T> of(ResolvableType declared) {
        Assert.isTrue(
                declared.resolve() != null,
                () -> "Name the types of the key and the value, as in <String, Order>, instead of '" + declared + "'.");
        ResolvableType type = resolved(declared);
        ResolvableType serde = ResolvableType.forClassWithGenerics(Serde.class, type);
        return (Serde<T>) beans.<Serde<?>>getBeanProvider(serde).getIfAvailable(() -> standard(type.getType()));
    }

    private Serde<?> standard(Type type) {
        if (type.equals(String.class)) {
            return Serde.text();
        }
        if (type.equals(byte[].class)) {
            return Serde.bytes();
        }
        JsonMapper mapper = beans.getBeanProvider(JsonMapper.class).getIfAvailable();
        return mapper == null ? Serde.json(type) : Serde.json(mapper, type);
    }

    /** Replaces type variables, as in a method that is inherited from a generic class, and wildcards. */
    private static ResolvableType resolved(ResolvableType type) {
        Class<?> raw = ClassUtils.resolvePrimitiveIfNecessary(type.toClass());
        boolean isRaw = type.getType() instanceof Class
                || (type.getType() instanceof TypeVariable && type.hasUnresolvableGenerics());
        if (isRaw || !type.hasGenerics()) {
            return ResolvableType.forClass(raw);
        }
        return ResolvableType.forClassWithGenerics(
                raw, Arrays.stream(type.getGenerics()).map(Serdes::resolved).toArray(ResolvableType[]::new));
    }
}
