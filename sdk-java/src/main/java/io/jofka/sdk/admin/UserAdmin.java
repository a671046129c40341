package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.Principal;
import io.jofka.api.model.User;
import io.jofka.api.model.UserPage;
import io.jofka.api.model.UserSpec;
import java.util.List;

/** The users of the cluster. See {@link Admin} for what all calls have in common. */
public final class UserAdmin {
    private static final String USER = "/users/{}";

    private final AdminRequests calls;

    UserAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    public List<User> list() {
        return calls.getAllPages(UserPage.class, "/users", UserPage::items, UserPage::nextPageToken);
    }

    public User get(String user) {
        return calls.get(User.class, path(USER, user));
    }

    /** Creates a user or sets the password. */
    public User setPassword(String user, String password) {
        return calls.sendIdempotent(User.class, "PUT", path(USER, user), new UserSpec(password, null));
    }

    /** Creates a user or sets a new random password, which the result contains. */
    public User setNewPassword(String user) {
        return calls.change(User.class, "PUT", path(USER, user), new UserSpec(null, null));
    }

    public void delete(String user) {
        calls.change("DELETE", path(USER, user), null);
    }

    /** Returns as whom this client has logged in. */
    public Principal whoami() {
        return calls.get(Principal.class, "/whoami");
    }
}
