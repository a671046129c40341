package io.jofka.node.rest;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.Sessions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Checks who callers are: by Basic authentication (RFC 7617) or a bearer token (RFC 6750), else by the session of a
 * browser, else by a certificate. Invalid credentials are rejected even where none are needed. If the node requires a
 * login, the only exceptions are health checks, descriptions of the API, the manual, and the console's files and login. The
 * request's context contains the {@link Login}. Thread-safe.
 */
public final class AuthenticationFilter implements Filter {
    private static final System.Logger LOGGER = System.getLogger("io.jofka.rest");
    private static final List<String> PUBLIC =
            List.of("/health", "/openapi", "/problems", "/console", "/docs", "/api/v1/session");

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final Sessions sessions;
    private final SessionCookies cookies;
    private final ProblemWriter problems;

    public AuthenticationFilter(
            AccessControl access, Sessions sessions, SessionCookies cookies, ProblemWriter problems) {
        this.authenticator = access.authenticator();
        this.authorizer = access.authorizer();
        this.sessions = sessions;
        this.cookies = cookies;
        this.problems = problems;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        boolean required = authorizer.policy().loginRequired();
        boolean ignored = !required && !authorizer.isActive() && authenticator.hasNoUsers();
        if (ignored || isPublic(request.prologue().uriPath().path())) {
            chain.proceed();
            return;
        }
        Optional<Problem> rejection;
        Optional<String> authorization = request.headers().first(HeaderNames.AUTHORIZATION);
        Optional<String> session = authorization.isPresent() ? Optional.empty() : cookies.read(request);
        if (authorization.isPresent()) {
            rejection = logIn(request, authorization.get());
        } else if (session.isPresent()) {
            rejection = resume(request, response, session.get());
        } else {
            rejection = identify(request, required);
        }
        if (rejection.isPresent()) {
            problems.reject(request, response, rejection.get());
        } else {
            chain.proceed();
        }
    }

    /**
     * Whether everybody may open a page.
     *
     * @param path decoded and normalized, as it is for the routing
     */
    static boolean isPublic(String path) {
        return path.equals("/") || PUBLIC.stream().anyMatch(open -> path.equals(open) || path.startsWith(open + "/"));
    }

    private static Optional<X509Certificate> certificate(RoutingRequest request) {
        return request.remotePeer()
                .tlsCertificates()
                .filter(chain -> chain.length > 0 && chain[0] instanceof X509Certificate)
                .map(chain -> (X509Certificate) chain[0]);
    }

    /** Returns why the caller is rejected who has sent no credentials, if so. */
    private Optional<Problem> identify(RoutingRequest request, boolean required) {
        String address = TrustedProxies.clientAddress(request);
        try {
            Optional<X509Certificate> certificate = certificate(request);
            Optional<Login> login =
                    certificate.isPresent() ? authenticator.certificate(certificate.get(), address) : Optional.empty();
            login.ifPresent(request.context()::register);
            return login.isPresent() || !required
                    ? Optional.empty()
                    : Optional.of(Problem.of(Fault.UNAUTHENTICATED, "Log in with a user name and a password."));
        } catch (AuthenticationFailure failure) {
            return Optional.of(LoginProblems.withReason(failure));
        }
    }

    /** Returns why the caller is rejected, if so. */
    private Optional<Problem> accept(RoutingRequest request, String token) {
        try {
            request.context().register(authenticator.token(token, "Bearer", TrustedProxies.clientAddress(request)));
            return Optional.empty();
        } catch (AuthenticationFailure failure) {
            return Optional.of(LoginProblems.withReason(failure));
        }
    }

    /** Returns why the caller is rejected, if so. */
    private Optional<Problem> logIn(RoutingRequest request, String authorization) {
        if (LoginChallenge.isBearer(authorization)) {
            return accept(
                    request,
                    authorization.substring(authorization.indexOf(' ') + 1).strip());
        }
        String address = TrustedProxies.clientAddress(request);
        try {
            BasicCredentials given = BasicCredentials.parse(authorization);
            request.context().register(authenticator.password(given.user(), given.password(), "Basic", address));
            return Optional.empty();
        } catch (AuthenticationFailure failure) {
            return Optional.of(LoginProblems.of(failure, address));
        }
    }

    /** Returns why the caller is rejected, if so. */
    private Optional<Problem> resume(RoutingRequest request, RoutingResponse response, String text) {
        if (BrowserGuard.isMutating(request.prologue().method()) && !BrowserGuard.isFromPage(request)) {
            return Optional.of(Problem.of(
                    Fault.FORBIDDEN,
                    "Only the node's own pages can use a session to change something. Programs log in with a user name"
                            + " and a password."));
        }
        try {
            Sessions.Session session = sessions.resume(text);
            request.context().register(session.login());
            session.renewed().ifPresent(renewed -> {
                response.header(HeaderNames.CACHE_CONTROL, "no-store");
                response.header(HeaderNames.SET_COOKIE, cookies.setCookieValue(request, renewed));
            });
            return Optional.empty();
        } catch (AuthenticationFailure failure) {
            LOGGER.log(
                    System.Logger.Level.DEBUG,
                    "a session from {0} was rejected: {1}",
                    TrustedProxies.clientAddress(request),
                    failure.getMessage());
            return Optional.of(Problem.of(Fault.UNAUTHENTICATED, "The session has ended. Log in again."));
        }
    }
}
