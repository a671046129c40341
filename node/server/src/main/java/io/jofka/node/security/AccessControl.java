package io.jofka.node.security;

/** Who callers are, and what they may do. */
public record AccessControl(Authenticator authenticator, Authorizer authorizer, ClientQuotas quotas) {}
