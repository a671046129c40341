package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.settings.Settings;
import io.jofka.node.tier.TierSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No test here opens a store. */
final class TierSettingsTest {
    private final Map<String, String> given = new HashMap<>(Map.of(
            "jofka.data-dir",
            "/var/data",
            "jofka.tier.url",
            "s3://records/a/b",
            "jofka.tier.access-key",
            "hidden-1",
            "jofka.tier.secret-key",
            "hidden-2"));

    private Settings read() {
        return SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());
    }

    @ParameterizedTest
    @CsvSource({
        "url, records",
        "url, file:store",
        "url, file://store",
        "url, file:/100%",
        "url, file:///var/data/store",
        "url, s3://",
        "url, s3://records/../a",
        "url, s3://key:hidden/3@records",
        "url, s3://records?secret=hidden",
        "endpoint, store:9000",
        "endpoint, http://key:hidden@store",
        "ca, missing.crt",
        "ca, /dev/null",
        "region, eu west",
        "url, s3://store:9000/records",
        "proxy, proxy:3128",
        "proxy, http://me:hidden@proxy:3128",
        "encryption, kms",
        "kms-key, alias/records",
        "storage-class, DEEP_ARCHIVE",
        "credentials, role",
        "credentials, aws",
        "access-key, ''",
        "secret-key, ''"
    })
    void aWrongSettingIsNamedWithoutSecrets(String key, String value) {
        assertThat(TierSettings.warnings(read()), empty());
        given.put("jofka.tier." + key, value);
        String message = assertThrows(Settings.BadSettings.class, () -> TierSettings.warnings(read()))
                .getMessage();
        assertThat(message, containsString("jofka.tier." + key));
        assertThat(message + read().changed(), not(containsString("hidden")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "file:/mnt/a b", "file:///mnt/a%20b/"})
    void keysWithoutABucketHaveNoEffect(String url) {
        given.put("jofka.tier.url", url);
        assertThat(TierSettings.warnings(read()), hasItem(containsString("jofka.tier.secret-key has no effect")));
    }
}
