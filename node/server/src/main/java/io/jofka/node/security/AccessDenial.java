package io.jofka.node.security;

import io.jofka.api.VisibleText;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Resource;
import io.jofka.node.access.Verdict;

/**
 * A request for something that the caller may not do.
 *
 * @param request name of the REST operation or Kafka API
 * @param verdict the ACL that denies it, or which one is missing
 * @param rejected false if the request was served all the same, because denials are only observed
 */
public record AccessDenial(
        Caller caller, String request, AclOperation operation, Resource resource, Verdict verdict, boolean rejected) {
    private static final int MAX_NAME = 1_000;

    public AccessDenial {
        resource = new Resource(resource.type(), VisibleText.shortened(resource.name(), MAX_NAME));
    }

    /** For example: {@code User:ann at 10.0.0.1 may not READ TOPIC orders (Fetch): no ACL allows it}. */
    @Override
    public String toString() {
        return caller + (rejected ? " may not " : " would not be allowed to ") + operation + " " + resource.type() + " "
                + resource.name() + " (" + request + "): "
                + (verdict instanceof Verdict.Matched matched ? matched.acl() : "no ACL allows it");
    }
}
