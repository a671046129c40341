package io.jofka.node.security;

/** Authentication, authorization and quotas. */
public record AccessControl(Authenticator authenticator, Authorizer authorizer, ClientQuotas quotas) {}
