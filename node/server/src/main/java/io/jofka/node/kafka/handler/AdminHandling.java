package io.jofka.node.kafka.handler;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Shared code of the admin handlers. */
public final class AdminHandling {
    private AdminHandling() {}

    /** The client's timeout, limited to this node's maximum. Clients use zero or less for no wait. */
    public static int timeout(int askedMs, int boundMs) {
        return Math.clamp(askedMs, 1, boundMs);
    }

    /** Calls {@code ok} or {@code rejected}, depending on the outcome. */
    public static <T> void report(Outcome<T> outcome, Consumer<T> ok, BiConsumer<Errors, String> rejected) {
        switch (outcome) {
            case Outcome.Ok<T>(T value) -> ok.accept(value);
            case Outcome.Rejected<T>(Fault fault, String detail, String pointer) ->
                rejected.accept(KafkaErrors.forAdmin(fault), detail);
        }
    }
}
