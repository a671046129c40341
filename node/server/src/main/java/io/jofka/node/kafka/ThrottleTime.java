package io.jofka.node.kafka;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/** Sets the member {@code throttle_time_ms}, which most responses have but no common type declares. */
final class ThrottleTime {
    private static final ClassValue<Optional<MethodHandle>> SETTERS = new ClassValue<>() {
        @Override
        protected Optional<MethodHandle> computeValue(Class<?> type) {
            try {
                return Optional.of(MethodHandles.publicLookup()
                        .findVirtual(type, "setThrottleTimeMs", MethodType.methodType(type, int.class))
                        .asType(MethodType.methodType(Object.class, ApiMessage.class, int.class)));
            } catch (NoSuchMethodException none) {
                return Optional.empty();
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    };

    private ThrottleTime() {}

    /** The reply with a throttle time, if its response has one. */
    static HandlerReply applyTo(HandlerReply reply, int ms) {
        switch (reply) {
            case HandlerReply.Now(ApiMessage body) -> set(body, ms);
            case HandlerReply.WithSlices(ApiMessage body, var _) -> set(body, ms);
            case HandlerReply.Later(var later) -> {
                return new HandlerReply.Later(later.thenApply(ready -> applyTo(ready, ms)));
            }
            case HandlerReply.None _, HandlerReply.Blocked _ -> {}
        }
        return reply;
    }

    private static void set(ApiMessage body, int ms) {
        Optional<MethodHandle> setter = SETTERS.get(body.getClass());
        if (setter.isPresent()) {
            try {
                Object _ = setter.get().invokeExact(body, ms);
            } catch (Throwable e) {
                throw new IllegalStateException("the throttle time of a response cannot be set", e);
            }
        }
    }
}
