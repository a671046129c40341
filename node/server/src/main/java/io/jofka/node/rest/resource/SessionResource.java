package io.jofka.node.rest.resource;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.model.Credentials;
import io.jofka.api.model.Principal;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import io.jofka.node.rest.LoginProblems;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.SessionCookies;
import io.jofka.node.rest.TrustedProxies;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Sessions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Logs browsers in and out. */
@Singleton
@Path("/session")
@Produces(MediaType.APPLICATION_JSON)
public final class SessionResource {
    private final Authenticator authenticator;
    private final Sessions sessions;
    private final SessionCookies cookies;

    @Inject
    SessionResource(Authenticator authenticator, Sessions sessions, SessionCookies cookies) {
        this.authenticator = authenticator;
        this.sessions = sessions;
        this.cookies = cookies;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response create(Credentials credentials) {
        ServerRequest request = CurrentRequest.get();
        String address = TrustedProxies.clientAddress(request);
        try {
            Login login = authenticator.password(credentials.user(), credentials.password(), "Session", address);
            return Response.ok(new Principal(login.principal().name(), login.mechanism()))
                    .header(HttpHeaders.SET_COOKIE, cookies.setCookieValue(request, sessions.begin(login)))
                    .header(HttpHeaders.CACHE_CONTROL, "no-store")
                    .build();
        } catch (AuthenticationFailure failure) {
            throw new ProblemException(LoginProblems.of(failure, address));
        }
    }

    /** Succeeds without a session, too. */
    @DELETE
    public Response delete() {
        return Response.noContent()
                .header(HttpHeaders.SET_COOKIE, cookies.clearCookieValue(CurrentRequest.get()))
                .build();
    }
}
