package io.jofka.node.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import java.io.IOException;
import java.net.URL;
import java.text.ParseException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Checks tokens of an identity provider (JSON Web Tokens, RFC 7519). Its keys are kept for some minutes, fetched again
 * when a token names an unknown one, and stay in use for a day while the provider does not answer. Thread-safe.
 */
public final class JwtVerifier {
    private static final int FETCH_MS = 5_000;
    private static final int MAX_KEYS_BYTES = 1 << 20;
    /** A provider's clock may be ahead: its new tokens would seem not to be valid yet. */
    private static final int SKEW_SECONDS = 30;

    private static final Set<JWSAlgorithm> SIGNATURES = signatures();

    private static final Duration OUTAGE = Duration.ofDays(1);
    private static final System.Logger LOGGER = System.getLogger(JwtVerifier.class.getName());

    private final Provider provider;
    private final JWKSource<SecurityContext> keys;
    private final DefaultJWTProcessor<SecurityContext> tokens = new DefaultJWTProcessor<>();

    /**
     * Whose tokens to accept.
     *
     * @param keys where the provider publishes its keys, as a JSON Web Key Set: an address or a file
     * @param userClaim names the user
     * @param groupsClaim lists the user's groups, if the token has it
     * @param tls for the provider's address, if the JVM does not know its certificate authority
     */
    public record Provider(
            String issuer,
            String audience,
            URL keys,
            String userClaim,
            String groupsClaim,
            Optional<SSLSocketFactory> tls) {}

    public JwtVerifier(Provider provider) {
        this.provider = provider;
        ResourceRetriever retriever = new DefaultResourceRetriever(
                FETCH_MS, FETCH_MS, MAX_KEYS_BYTES, true, provider.tls().orElse(null));
        keys = JWKSourceBuilder.create(provider.keys(), url -> fetch(retriever, url))
                .retrying(true)
                .outageTolerant(OUTAGE.toMillis())
                .build();
        tokens.setJWSTypeVerifier(new DefaultJOSEObjectTypeVerifier<>(
                JOSEObjectType.JWT,
                new JOSEObjectType("application/jwt"),
                new JOSEObjectType("at+jwt"),
                new JOSEObjectType("application/at+jwt"),
                null));
        tokens.setJWSKeySelector(new JWSVerificationKeySelector<>(SIGNATURES, keys));
        DefaultJWTClaimsVerifier<SecurityContext> claims = new DefaultJWTClaimsVerifier<>(
                provider.audience(),
                new JWTClaimsSet.Builder().issuer(provider.issuer()).build(),
                Set.of("exp"));
        claims.setMaxClockSkew(SKEW_SECONDS);
        tokens.setJWTClaimsSetVerifier(claims);
    }

    /** Only asymmetric algorithms: anyone who can verify an HMAC can also forge one. */
    private static Set<JWSAlgorithm> signatures() {
        Set<JWSAlgorithm> all = new HashSet<>(JWSAlgorithm.Family.RSA);
        all.addAll(JWSAlgorithm.Family.EC);
        return Set.copyOf(all);
    }

    /** The library limits how often this happens. */
    private static Resource fetch(ResourceRetriever retriever, URL url) throws IOException {
        try {
            return retriever.retrieveResource(url);
        } catch (IOException e) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "the keys of the identity provider cannot be fetched from {0}: {1}",
                    url,
                    e.toString());
            throw e;
        }
    }

    /** Fetches the keys before the first login, so that the log shows a wrong address at once. Blocks. */
    public void prefetch() {
        try {
            var _ = keys.get(new JWKSelector(new JWKMatcher.Builder().build()), null);
        } catch (KeySourceException e) {
            LOGGER.log(System.Logger.Level.WARNING, "tokens cannot be checked yet: {0}", e.getMessage());
        }
    }

    Login login(String token, String mechanism) throws AuthenticationFailure {
        try {
            JWTClaimsSet claims = tokens.process(token, null);
            if (claims.getExpirationTime() == null) {
                throw rejected("it has no expiration time");
            }
            if (!(claim(claims, provider.userClaim()) instanceof String user) || user.isBlank()) {
                throw rejected("its claim " + provider.userClaim() + " does not name a user");
            }
            return Login.until(claims.getExpirationTime().toInstant().toEpochMilli(), user, mechanism, groups(claims));
        } catch (KeySourceException e) {
            throw new AuthenticationFailure(
                    "the keys of the identity provider are not available", AuthenticationFailure.Kind.UNAVAILABLE);
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw rejected(e.getMessage());
        }
    }

    /** Groups that cannot be read reject the token: it would escape the ACLs that deny them something. */
    private List<String> groups(JWTClaimsSet claims) throws AuthenticationFailure {
        String name = provider.groupsClaim();
        return switch (claim(claims, name)) {
            case String one -> List.of(one);
            case List<?> list
            when list.stream().allMatch(group -> group instanceof String || group instanceof Long) ->
                list.stream().map(String::valueOf).toList();
            case null -> {
                if (claims.getClaim("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(name)) {
                    throw rejected(
                            "the provider has left out its claim " + name + ", because the user has too many groups");
                }
                yield List.of();
            }
            default -> throw rejected("its claim " + name + " is neither a string nor a list of strings");
        };
    }

    /** The claim with this name, or else a nested one such as {@code realm_access.roles}. */
    private static @Nullable Object claim(JWTClaimsSet claims, String name) throws AuthenticationFailure {
        if (claims.getClaims().containsKey(name)) {
            return claims.getClaim(name);
        }
        Object found = claims.getClaims();
        for (String part : name.split("\\.", -1)) {
            if (found != null && !(found instanceof Map)) {
                throw rejected("its claim " + name + " is inside something that is not an object");
            }
            found = found instanceof Map<?, ?> object ? object.get(part) : null;
        }
        return found;
    }

    private static AuthenticationFailure rejected(@Nullable String reason) {
        return new AuthenticationFailure("the token is not accepted: " + reason);
    }
}
