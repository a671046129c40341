package io.jofka.node.kafka;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.CertificateNames;
import java.io.IOException;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** Maps certificates to user names, by Kafka's rules (KIP-371). Thread-safe. */
public final class CertificateRules implements CertificateNames {
    private final SslPrincipalMapper rules;

    /**
     * @param rules as in {@code ssl.principal.mapping.rules}; {@code DEFAULT} is the whole distinguished name
     * @throws IllegalArgumentException if a rule is invalid
     */
    public CertificateRules(String rules) {
        this.rules = SslPrincipalMapper.fromRules(rules);
    }

    @Override
    public String of(String subject) throws AuthenticationFailure {
        try {
            return rules.getName(subject);
        } catch (IOException e) {
            throw new AuthenticationFailure("no rule of jofka.tls.principal fits the certificate of " + subject);
        }
    }
}
