package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Principal;
import io.jofka.api.model.User;
import io.jofka.api.model.UserPage;
import io.jofka.api.model.UserSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Login;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.access.UserTable;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.UserAccounts;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The users of the cluster, and who the caller is. */
@Singleton
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public final class UsersResource {
    private static final int MIN_PASSWORD = 8;
    private static final int MAX_PASSWORD = 1_024;

    private final UserAccounts accounts;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    UsersResource(Platform platform) {
        this.accounts = platform.security().users();
    }

    @GET
    @Path("/whoami")
    public Principal whoami() {
        Login login = CallerAccess.current().caller().login();
        return new Principal(login.principal().name(), login.mechanism());
    }

    @GET
    @Path("/users")
    public UserPage list(
            @QueryParam("limit") @DefaultValue("100") int limit, @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        UserTable users = accounts.users();
        Paging.Slice<String> slice = paging.byText(users.names(), name -> name);
        return new UserPage(
                slice.items().stream().map(name -> view(users, name, null)).toList(),
                slice.nextPageToken().orElse(null),
                slice.total());
    }

    @GET
    @Path("/users/{user}")
    public User get(@PathParam("user") String user) {
        requireSelfOr(AclOperation.DESCRIBE, user);
        return requireUser(user);
    }

    @PUT
    @Path("/users/{user}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response set(
            @PathParam("user") String user,
            UserSpec spec,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        requireSelfOr(AclOperation.ALTER, user);
        protectSuperUser(user);
        requirePasswordOfSelf(user);
        String given = spec.password();
        if (given != null && (given.length() < MIN_PASSWORD || given.length() > MAX_PASSWORD)) {
            throw BodyFields.invalid(
                    "/password", "A password must have " + MIN_PASSWORD + " to " + MAX_PASSWORD + " characters.");
        }
        int iterations = spec.iterations() == null ? ScramCredential.DEFAULT_ITERATIONS : spec.iterations();
        if (iterations < ScramCredential.MIN_ITERATIONS || iterations > ScramCredential.MAX_ITERATIONS) {
            throw BodyFields.invalid(
                    "/iterations",
                    "The iterations must be between " + ScramCredential.MIN_ITERATIONS + " and "
                            + ScramCredential.MAX_ITERATIONS + ".");
        }
        String password = given == null ? accounts.newPassword() : given;
        MetadataChanges.Done<String> done =
                changes.await(accounts.setPassword(user, password, iterations, timeoutMs), timeoutMs, "");
        return Response.ok(view(accounts.users(), done.value(), given == null ? password : null))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                .build();
    }

    @DELETE
    @Path("/users/{user}")
    public Response delete(
            @PathParam("user") String user, @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        protectSuperUser(user);
        String name = requireUser(user).name();
        MetadataChanges.Done<String> done = changes.await(accounts.delete(name, timeoutMs), timeoutMs, "");
        return Response.noContent()
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                .build();
    }

    /** Users may see themselves and set their own passwords; for others, this needs a right on the cluster. */
    private static void requireSelfOr(AclOperation operation, String user) {
        CallerAccess access = CallerAccess.current();
        Login login = access.caller().login();
        if (login.credential().isEmpty() || !login.principal().name().equals(user)) {
            access.require(operation, ResourceType.CLUSTER, Resource.CLUSTER.name());
        }
    }

    /** Stops a session from changing its own password, so that a stolen cookie cannot give permanent access. */
    private static void requirePasswordOfSelf(String user) {
        Login login = CallerAccess.current().caller().login();
        if (login.mechanism().equals(Sessions.MECHANISM)
                && login.principal().name().equals(user)) {
            throw new ProblemException(
                    Fault.FORBIDDEN,
                    "A session cannot change its own password. Send the current one with Basic authentication.");
        }
    }

    private static void protectSuperUser(String user) {
        if (!CallerAccess.current().mayChangeUser(user)) {
            throw new ProblemException(Fault.FORBIDDEN, "Only a super user can change a super user.");
        }
    }

    private User requireUser(String user) {
        UserTable users = accounts.users();
        if (users.credentials(user).isEmpty()) {
            throw new ProblemException(Fault.NOT_FOUND, "There is no user '" + Parameters.abbreviate(user) + "'.");
        }
        return view(users, user, null);
    }

    private static User view(UserTable users, String name, @Nullable String password) {
        List<String> mechanisms = users.credentials(name).keySet().stream()
                .map(ScramMechanism::text)
                .toList();
        return new User(name, mechanisms, password);
    }
}
