package io.jofka.node.access;

import java.util.ArrayList;
import java.util.List;

/**
 * Who sends a request, and from where.
 *
 * @param principals as ACLs name them, such as {@code User:ann}; the ACLs of all of them count
 * @param address IP address
 */
public record Caller(Login login, List<String> principals, String address) {
    public static Caller of(Login login, String address) {
        List<String> principals = new ArrayList<>(List.of(login.principal().toString()));
        login.groups().forEach(group -> principals.add("Group:" + group));
        return new Caller(login, List.copyOf(principals), address);
    }

    public boolean isAnonymous() {
        return login.principal().equals(Principal.ANONYMOUS);
    }

    /** For example: {@code User:ann at 10.0.0.1}. */
    @Override
    public String toString() {
        return String.join(", ", principals) + " at " + address;
    }
}
