package io.jofka.node.security;

import io.jofka.node.access.CertificateNames;
import java.util.Optional;

/**
 * How the node takes the word of others for who callers are.
 *
 * @param tokens checks tokens of an identity provider, if one is set
 * @param names maps certificates to users; if absent, certificates do not tell who callers are
 */
public record Attestations(Optional<TokenCheck> tokens, Optional<CertificateNames> names) {
    /** Passwords only. */
    public static final Attestations NONE = new Attestations(Optional.empty(), Optional.empty());
}
