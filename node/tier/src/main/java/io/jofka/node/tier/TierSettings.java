package io.jofka.node.tier;

import io.jofka.api.TextFiles;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.store.BlockingStore;
import io.jofka.node.tier.store.Bucket;
import io.jofka.node.tier.store.DirectoryStore;
import io.jofka.node.tier.store.S3Store;
import io.jofka.node.tls.BadKeys;
import io.jofka.node.tls.KeyFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;

/**
 * The settings of tiered storage. Messages never repeat a value that may contain a secret.
 *
 * @param url empty if the node has no store
 * @param store opens the store, and only then loads its library
 * @param uploadRate in bytes per second
 */
public record TierSettings(
        String url,
        Supplier<BlockingStore> store,
        long intervalMs,
        long cacheBytes,
        long uploadRate,
        long deleteDelayMs) {
    public static final String URL = "jofka.tier.url";
    public static final String ENDPOINT = "jofka.tier.endpoint";
    private static final String CA = "jofka.tier.ca";
    public static final String REGION = "jofka.tier.region";
    public static final String CREDENTIALS = "jofka.tier.credentials";
    public static final String ACCESS_KEY = "jofka.tier.access-key";
    public static final String SECRET_KEY = "jofka.tier.secret-key";
    public static final String SESSION_TOKEN = "jofka.tier.session-token";
    private static final String PATH_STYLE = "jofka.tier.path-style";
    private static final String PROXY = "jofka.tier.proxy";
    private static final String ENCRYPTION = "jofka.tier.encryption";
    private static final String KMS_KEY = "jofka.tier.kms-key";
    private static final String STORAGE_CLASS = "jofka.tier.storage-class";
    private static final String SERVER = "([\\p{Alnum}.-]+|\\[[\\p{XDigit}:]+])";
    private static final String INTERVAL = "jofka.tier.interval";
    private static final String CACHE = "jofka.tier.cache";
    private static final String UPLOAD_RATE = "jofka.tier.upload-rate";
    private static final String DELETE_DELAY = "jofka.tier.delete-delay";

    private static final List<String> BUCKET_KEYS = List.of(
            ENDPOINT,
            CA,
            REGION,
            CREDENTIALS,
            ACCESS_KEY,
            SECRET_KEY,
            SESSION_TOKEN,
            PATH_STYLE,
            PROXY,
            ENCRYPTION,
            KMS_KEY,
            STORAGE_CLASS);

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(15);

    static final List<Setting> ALL = List.of(
            Setting.text(
                    URL,
                    "",
                    "The object store for tiered topics, the same on all nodes: `s3://bucket/prefix`, or `file:/path` for an existing folder that they share."),
            Setting.text(ENDPOINT, "", "URL of an S3-compatible server. Without it, the bucket is in AWS."),
            Setting.text(
                    CA,
                    "",
                    "PEM file with the certificate authorities of the server. Without it, those of the JVM apply."),
            Setting.text(
                    REGION,
                    "",
                    "Region of the bucket. Without it, `us-east-1`, or what the AWS SDK finds with `credentials=aws`."),
            Setting.text(
                    CREDENTIALS,
                    "keys",
                    "`keys` uses the next two settings. `aws` lets the AWS SDK search the environment, profiles and roles."),
            Setting.secret(ACCESS_KEY, "Access key for the bucket."),
            Setting.secret(SECRET_KEY, "Secret key for the bucket."),
            Setting.secret(SESSION_TOKEN, "Session token of temporary keys."),
            Setting.flag(
                    PATH_STYLE,
                    true,
                    "Whether requests to `jofka.tier.endpoint` have the bucket in the path. With `false`, it is in the host name."),
            Setting.text(PROXY, "", "HTTP proxy for requests to the bucket, such as `http://proxy:3128`."),
            Setting.text(
                    ENCRYPTION,
                    "",
                    "Server-side encryption of uploads: `AES256`, `aws:kms` or `aws:kms:dsse`. Without it, the bucket's default applies."),
            Setting.text(KMS_KEY, "", "Id or ARN of the key for `aws:kms` and `aws:kms:dsse`."),
            Setting.text(
                    STORAGE_CLASS,
                    "",
                    "Storage class of uploads, such as `INTELLIGENT_TIERING`. Its objects must be readable at once."),
            Setting.duration(
                    INTERVAL,
                    "1h",
                    1,
                    365 * Setting.DAY_MS,
                    "Maximum time that a record of a tiered topic waits for its upload."),
            Setting.size(
                    CACHE,
                    "64MiB",
                    1 << 20,
                    1L << 40,
                    "Heap for records that were read from the object store; at most a sixth of the heap is used."),
            Setting.size(UPLOAD_RATE, "100MiB", 1 << 20, 1L << 40, "Maximum bytes per second that a node uploads."),
            Setting.duration(
                    DELETE_DELAY,
                    "5m",
                    1,
                    30 * Setting.DAY_MS,
                    "How long an object stays in the store after it is no longer needed, so that running reads can finish."));

    /** @throws Settings.BadSettings if they do not describe a store */
    public static TierSettings of(Settings settings) {
        return new TierSettings(
                settings.text(URL),
                store(settings, UnaryOperator.identity()),
                settings.number(INTERVAL),
                settings.number(CACHE),
                settings.number(UPLOAD_RATE),
                settings.number(DELETE_DELAY));
    }

    /** Validates the settings, and names those without effect. */
    public static List<String> warnings(Settings settings) {
        TierSettings tier = of(settings);
        if (tier.isDirectory()) {
            return BUCKET_KEYS.stream()
                    .filter(settings::isSet)
                    .map(key -> key + " has no effect with a folder in " + URL)
                    .toList();
        }
        return ALL.stream()
                .map(Setting::key)
                .filter(key -> tier.url().isEmpty() && !key.equals(URL) && settings.isSet(key))
                .map(key -> key + " has no effect without " + URL)
                .toList();
    }

    /**
     * The system properties that the stores need before the node is assembled.
     *
     * @param urlKeys the settings that name stores
     */
    public static Map<String, String> systemProperties(Settings settings, List<String> urlKeys, Properties current) {
        return urlKeys.stream().anyMatch(key -> settings.text(key).startsWith("s3:"))
                ? S3Store.systemProperties(!settings.text(CREDENTIALS).equals("aws"), current)
                : Map.of();
    }

    boolean isDirectory() {
        return url.startsWith("file:");
    }

    /** @param settingNames gives the settings in messages the names that the user knows */
    public static Supplier<BlockingStore> store(Settings settings, UnaryOperator<String> settingNames) {
        String url = settings.text(URL);
        if (url.isEmpty()) {
            return () -> {
                throw new IllegalStateException(
                        "The cluster has an object store, but " + URL + " is not set on this node");
            };
        }
        if (url.matches("file:(//)?/[^/].*")) {
            Path directory = directory(url);
            require(!directory.startsWith(settings.path("jofka.data-dir")), URL + " must not be inside jofka.data-dir");
            return () -> new DirectoryStore(directory);
        }
        Bucket bucket = bucket(settings);
        return () -> new S3Store(bucket, IDLE_TIMEOUT, settingNames);
    }

    private static Path directory(String url) {
        try {
            return Path.of(URLDecoder.decode(
                            url.substring("file:".length()).replace("+", "%2B"), StandardCharsets.UTF_8))
                    .normalize();
        } catch (IllegalArgumentException e) {
            throw new Settings.BadSettings(List.of(URL + " is not a valid path; write % as %25"));
        }
    }

    private static Bucket bucket(Settings settings) {
        Matcher url = Pattern.compile("s3://((?:\\w+:)?[\\w.-]{3,255})((?:/[\\w=-][\\w.=-]*)*)/?")
                .matcher(settings.text(URL));
        require(
                url.matches(),
                URL
                        + " must be file:/absolute/path, or s3://bucket/prefix with only letters, digits and . _ - = in its names");
        String endpoint = settings.text(ENDPOINT);
        require(
                endpoint.matches("(https?://" + SERVER + "(:\\d{1,5})?(/[\\w./-]*)?)?"),
                ENDPOINT + " must be a URL such as https://host:9000, without a user, or an underscore in the host");
        require(settings.text(REGION).matches("[\\p{Alnum}-]*"), REGION + " must be a name such as eu-west-1");
        require(settings.text(CREDENTIALS).matches("keys|aws"), CREDENTIALS + " must be keys or aws");
        boolean aws = settings.text(CREDENTIALS).equals("aws");
        for (String key : List.of(ACCESS_KEY, SECRET_KEY)) {
            require(
                    settings.text(key).isBlank() == aws,
                    key + (aws ? " must not be set with " : " must be set for a bucket, unless ") + CREDENTIALS
                            + "=aws");
        }
        require(
                !aws || settings.text(SESSION_TOKEN).isBlank(),
                SESSION_TOKEN + " must not be set with " + CREDENTIALS + "=aws");
        require(
                !url.group(1).contains(":") || !endpoint.isEmpty(),
                "A tenant in " + URL + " needs " + ENDPOINT + ", which is also the place for a host and port");
        Supplier<Bucket.Keys> keys = () -> new Bucket.Keys(
                settings.reread(ACCESS_KEY).strip(),
                settings.reread(SECRET_KEY).strip(),
                settings.reread(SESSION_TOKEN).strip());
        return new Bucket(
                url.group(1),
                (url.group(2) + "/").substring(1),
                endpoint,
                settings.text(REGION),
                aws ? Optional.empty() : Optional.of(keys),
                connection(settings),
                storage(settings));
    }

    private static Bucket.Connection connection(Settings settings) {
        String proxy = settings.text(PROXY).replaceFirst("/$", "");
        require(
                proxy.matches("(http://" + SERVER + ":\\d{1,5})?"),
                PROXY + " must be a URL such as http://proxy:3128, without a user");
        return new Bucket.Connection(
                settings.flag(PATH_STYLE),
                proxy.isEmpty() ? Optional.empty() : Optional.of(URI.create(proxy)),
                trust(settings));
    }

    private static Bucket.Storage storage(Settings settings) {
        var storage =
                new Bucket.Storage(settings.text(ENCRYPTION), settings.text(KMS_KEY), settings.text(STORAGE_CLASS));
        require(
                storage.encryption().matches("(AES256|aws:kms|aws:kms:dsse)?"),
                ENCRYPTION + " must be AES256, aws:kms or aws:kms:dsse");
        require(
                storage.kmsKey().isEmpty() || storage.encryption().startsWith("aws:kms"),
                KMS_KEY + " needs " + ENCRYPTION + "=aws:kms");
        require(
                storage.storageClass().matches("(?i)(?!(GLACIER|DEEP_ARCHIVE)$)[\\w-]*"),
                STORAGE_CLASS
                        + " must name a class whose objects can be read at once, such as STANDARD_IA or GLACIER_IR");
        return storage;
    }

    private static Optional<TrustManager> trust(Settings settings) {
        if (settings.text(CA).isEmpty()) {
            return Optional.empty();
        }
        require(!settings.text(ENDPOINT).startsWith("http:"), CA + " needs https in " + ENDPOINT);
        try {
            return Optional.of(KeyFiles.trustManager(
                    settings.text(CA), TextFiles.read(settings.path(CA)).getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new Settings.BadSettings(List.of(CA + "=" + TextFiles.describe(e)));
        } catch (BadKeys e) {
            throw new Settings.BadSettings(List.of(CA + "=" + e.getMessage()));
        }
    }

    private static void require(boolean condition, String fault) {
        if (!condition) {
            throw new Settings.BadSettings(List.of(fault));
        }
    }
}
