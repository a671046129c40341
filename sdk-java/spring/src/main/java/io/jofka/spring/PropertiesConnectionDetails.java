package io.jofka.spring;

import static org.springframework.util.StringUtils.hasText;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.Assert;

/** The connection that the properties describe. An empty property counts as absent. */
final class PropertiesConnectionDetails implements JofkaConnectionDetails {
    private final JofkaProperties properties;
    private final ObjectProvider<Credentials> credentials;
    private final ObjectProvider<SslBundles> bundles;

    PropertiesConnectionDetails(
            JofkaProperties properties, ObjectProvider<Credentials> credentials, ObjectProvider<SslBundles> bundles) {
        this.properties = properties;
        this.credentials = credentials;
        this.bundles = bundles;
    }

    @Override
    public ClientConfig clientConfig() {
        String profile = text(properties.profile());
        ClientConfig config =
                profile.isEmpty() ? ClientConfig.of("http://localhost:8080") : ClientConfig.profile(profile);
        List<String> servers = properties.server();
        if (servers != null) {
            Assert.state(!servers.isEmpty(), "The property jofka.server is empty.");
            config = config.at(servers.toArray(String[]::new));
        }
        return withLogin(withTls(config));
    }

    private ClientConfig withTls(ClientConfig config) {
        String bundle = text(properties.ssl().bundle());
        String ca = text(properties.ssl().ca());
        String certificate = text(properties.ssl().certificate());
        Assert.state(bundle.isEmpty() || ca.isEmpty(), "Set either jofka.ssl.bundle or jofka.ssl.ca, not both.");
        Assert.state(certificate.isEmpty() || !ca.isEmpty(), "The property jofka.ssl.certificate needs jofka.ssl.ca.");
        if (!bundle.isEmpty()) {
            return config.tls(bundles.getObject().getBundle(bundle).createSslContext());
        }
        if (!certificate.isEmpty()) {
            return config.trusting(Path.of(ca), Path.of(certificate));
        }
        return ca.isEmpty() ? config : config.trusting(Path.of(ca));
    }

    private ClientConfig withLogin(ClientConfig config) {
        String user = text(properties.user());
        String password = text(properties.password());
        String token = text(properties.token());
        Assert.state(user.isEmpty() == password.isEmpty(), "Set both jofka.user and jofka.password, or neither.");
        Assert.state(user.isEmpty() || token.isEmpty(), "Set either jofka.user or jofka.token, not both.");
        Credentials bean = credentials.getIfAvailable();
        if (bean != null) {
            return config.credentials(bean);
        }
        if (!user.isEmpty()) {
            return config.credentials(Credentials.basic(user, password));
        }
        return token.isEmpty() ? config : config.credentials(Credentials.bearer(() -> token));
    }

    private static String text(@Nullable String value) {
        return value != null && hasText(value) ? value : "";
    }
}
