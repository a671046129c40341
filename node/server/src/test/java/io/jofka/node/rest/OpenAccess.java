package io.jofka.node.rest;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.helidon.webserver.http.Filter;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** A caller of a node without logins, for tests and servers that have no {@link AccessFilter}. */
public final class OpenAccess implements InvocationInterceptor {
    private static final AccessControl CONTROL = new AccessControl(
            new Authenticator(UserTable::empty, new SystemClock(), new SecureRandomSource()),
            new Authorizer(AccessPolicy.OPEN, MetadataImage::empty, _ -> {}),
            new ClientQuotas(QuotaTable::empty, new SystemClock(), new SimpleMeterRegistry()));

    public static void run(Runnable work) {
        CallerAccess.of(CONTROL, Caller.of(Login.ANONYMOUS, "127.0.0.1"), "", _ -> true)
                .serve(work);
    }

    public static Filter filter() {
        return (chain, _, _) -> run(chain::proceed);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
        run(() -> assertDoesNotThrow(test::proceed));
    }
}
