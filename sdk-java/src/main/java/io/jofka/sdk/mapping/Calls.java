package io.jofka.sdk.mapping;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls JSON libraries by reflection, so that the SDK depends on none of them, and one text serves Jackson 2 and 3. */
public final class Calls {
    private Calls() {}

    /** The mapper cannot work with the class, whatever the data is. */
    public static final class UnmappableClass extends IllegalStateException {
        private static final long serialVersionUID = 1;

        public UnmappableClass(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** The public method of a public type that takes these arguments. */
    public static Method method(Object target, String name, Object... arguments) {
        return ancestors(target)
                .flatMap(type -> Stream.concat(Arrays.stream(type.getInterfaces()), Stream.of(type)))
                .flatMap(type -> Arrays.stream(type.getMethods()))
                .filter(method -> method.getName().equals(name)
                        && Modifier.isPublic(method.getDeclaringClass().getModifiers())
                        && takes(method.getParameterTypes(), arguments))
                .findFirst()
                .orElseThrow(() -> new UnmappableClass(new NoSuchMethodException("This version of "
                        + target.getClass().getName() + " is not supported: it lacks the method " + name + ".")));
    }

    static Stream<Class<?>> ancestors(Object instance) {
        return Stream.<Class<?>>iterate(instance.getClass(), Objects::nonNull, Class::getSuperclass);
    }

    private static boolean takes(Class<?>[] parameters, Object[] arguments) {
        return parameters.length == arguments.length
                && IntStream.range(0, parameters.length)
                        .allMatch(i -> parameters[i].isInstance(arguments[i])
                                || (parameters[i] == boolean.class && arguments[i] instanceof Boolean));
    }

    public static Object call(Object target, String name, Object... arguments) {
        return optional(target, name, arguments).orElseThrow();
    }

    /** Empty if the method returns null. */
    static Optional<Object> optional(Object target, String name, Object... arguments) {
        return Optional.ofNullable(invoke(target, method(target, name, arguments), arguments));
    }

    static boolean test(Object target, String name) {
        return (Boolean) call(target, name);
    }

    public static @Nullable Object invoke(Object target, Method method, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Error error) {
                throw error;
            }
            if (cause.getClass().getSimpleName().equals("InvalidDefinitionException")) {
                throw new UnmappableClass(cause);
            }
            throw cause instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalArgumentException(cause.getMessage(), cause);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The JSON library is not accessible.", e);
        }
    }
}
