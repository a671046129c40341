package io.jofka.node.rest;

import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy.Enforcement;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Requires the rights of the operation that a request calls, as the OpenAPI document states them, and binds {@link
 * CallerAccess} for the handler. Thread-safe.
 */
public final class AccessFilter implements Filter {
    private final AccessControl control;
    private final OpenApiContract contract;
    private final ProblemWriter problems;

    public AccessFilter(AccessControl control, OpenApiContract contract, ProblemWriter problems) {
        this.control = control;
        this.contract = contract;
        this.problems = problems;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        Caller caller = Caller.of(
                request.context().get(Login.class).orElse(Login.ANONYMOUS), TrustedProxies.clientAddress(request));
        boolean authorizes = control.authorizer().isActive();
        String path = request.prologue().uriPath().rawPath();
        String method = request.prologue().method().text();
        // streams ask again later, when ACLs may have been turned on
        Predicate<CallerAccess> right = asked -> contract.find(method, path)
                .map(known -> known.right().isPermitted(asked, known.names(path)))
                .orElse(false);
        if (!authorizes && !control.quotas().isActive()) {
            CallerAccess.of(control, caller, "", right).serve(chain::proceed);
            return;
        }
        Optional<OpenApiContract.Operation> operation = contract.find(method, path);
        CallerAccess access = CallerAccess.of(
                control, caller, operation.map(OpenApiContract.Operation::id).orElse(""), right);
        try {
            operation.filter(_ -> authorizes).ifPresent(known -> require(access, known, known.names(path)));
            if (operation.isEmpty() && access.enforcement() == Enforcement.ENFORCE) {
                requirePage(request, path);
            }
            operation.ifPresent(known -> known.right().quotas().forEach(access::requireQuota));
        } catch (ProblemException refusal) {
            problems.refuse(request, response, refusal.problem());
            return;
        }
        access.serve(chain::proceed);
    }

    /**
     * What the document does not describe is a page that shows nothing of the cluster, or does not exist. The routing
     * also understands other spellings of an address, such as {@code /api//v1/nodes}: these must not lead around the
     * rights.
     */
    private void requirePage(RoutingRequest request, String path) {
        if (contract.methods(path).isEmpty()
                && !AuthenticationFilter.isPublic(request.prologue().uriPath().path())) {
            throw new ProblemException(Fault.NOT_FOUND, "No operation exists at '" + Parameters.shown(path) + "'.");
        }
    }

    private static void require(CallerAccess access, OpenApiContract.Operation operation, Map<String, String> names) {
        OperationRight right = operation.right();
        if (right.needsLogin() && access.caller().isAnonymous()) {
            throw new ProblemException(Fault.UNAUTHENTICATED, "Log in with a user name and a password.");
        }
        right.require(access, names);
    }
}
