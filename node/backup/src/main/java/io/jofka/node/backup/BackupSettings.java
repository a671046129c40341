package io.jofka.node.backup;

import static io.jofka.node.tier.TierSettings.ACCESS_KEY;
import static io.jofka.node.tier.TierSettings.CREDENTIALS;
import static io.jofka.node.tier.TierSettings.ENDPOINT;
import static io.jofka.node.tier.TierSettings.REGION;
import static io.jofka.node.tier.TierSettings.SECRET_KEY;
import static io.jofka.node.tier.TierSettings.SESSION_TOKEN;
import static io.jofka.node.tier.TierSettings.URL;

import io.jofka.node.backup.save.Backups;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.TierSettings;
import io.jofka.node.tier.store.BlockingStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The settings of backups and restores. Those of their stores default to the settings of tiered storage. */
public final class BackupSettings {
    private static final String BACKUP_INTERVAL = "jofka.backup.interval";
    private static final String BACKUP_KEEP = "jofka.backup.keep";
    private static final String BACKUP_EXCLUDE = "jofka.backup.exclude";
    private static final String TIER = "jofka.tier.";
    static final String BACKUP = "jofka.backup.";
    static final String RESTORE = "jofka.restore.";
    static final String BACKUP_URL = BACKUP + "url";
    static final String RESTORE_URL = RESTORE + "url";

    /** The settings that name a store. */
    public static final List<String> URLS = List.of(URL, BACKUP_URL, RESTORE_URL);

    /** Those that the stores of backups and of restores can set for themselves. */
    private static final List<String> OWN_KEYS = List.of(URL, ENDPOINT, REGION, ACCESS_KEY, SECRET_KEY);

    private static final long MIN_BACKUP_INTERVAL_MS = 1_000;

    static final List<Setting> ALL = List.of(
            Setting.text(
                    BACKUP_URL,
                    "",
                    "The store for backups, the same on all nodes: `s3://bucket/prefix` or `file:/path`. Without it, they go to `jofka.tier.url`. Its other settings default to those of `jofka.tier`."),
            Setting.text(keyOf(BACKUP, ENDPOINT), "", "URL of the server of that store."),
            Setting.text(keyOf(BACKUP, REGION), "", "Region of that store."),
            Setting.secret(keyOf(BACKUP, ACCESS_KEY), "Access key for that store."),
            Setting.secret(keyOf(BACKUP, SECRET_KEY), "Secret key for that store."),
            Setting.duration(
                    BACKUP_INTERVAL,
                    "5m",
                    0,
                    365 * Setting.DAY_MS,
                    "Pause between backups to the store; 0 turns them off. Unless it is set, it is at most `jofka.tier.delete-delay`."),
            Setting.duration(
                    BACKUP_KEEP,
                    "7d",
                    1,
                    3650 * Setting.DAY_MS,
                    "How long every backup stays in the store, with the tiered objects that they name."),
            Setting.text(
                    BACKUP_EXCLUDE,
                    "",
                    "Topics whose records are left out of backups to the store, separated by commas; `*` stands for any text."),
            Setting.text(
                    RESTORE_URL,
                    "",
                    "A further store from which to restore; it is only read. Its other settings default to those of `jofka.tier`."),
            Setting.text(keyOf(RESTORE, ENDPOINT), "", "URL of the server of that store."),
            Setting.text(keyOf(RESTORE, REGION), "", "Region of that store."),
            Setting.secret(keyOf(RESTORE, ACCESS_KEY), "Access key for that store."),
            Setting.secret(keyOf(RESTORE, SECRET_KEY), "Secret key for that store."));

    private BackupSettings() {}

    static Backups.Schedule schedule(Settings settings, long deleteDelayMs) {
        long given = settings.number(BACKUP_INTERVAL);
        boolean isSet = settings.isSet(BACKUP_INTERVAL);
        return new Backups.Schedule(
                settings.text(URL).isEmpty() && !hasBackupStore(settings)
                        ? 0
                        : isSet ? given : Math.clamp(deleteDelayMs, MIN_BACKUP_INTERVAL_MS, given),
                isSet,
                settings.number(BACKUP_KEEP),
                Stream.of(settings.text(BACKUP_EXCLUDE).split(",", -1))
                        .map(String::strip)
                        .toList());
    }

    /** Whether the backups go to another store than tiered records. */
    static boolean hasBackupStore(Settings settings) {
        return !settings.text(BACKUP_URL).isEmpty()
                && Stream.of(URL, ENDPOINT)
                        .anyMatch(key -> settings.isSet(keyOf(BACKUP, key))
                                && !settings.text(keyOf(BACKUP, key)).equals(settings.text(key)));
    }

    private static String keyOf(String prefix, String tierKey) {
        return tierKey.replace(TIER, prefix);
    }

    /** @param prefix of the settings that replace those of tiering */
    static Supplier<BlockingStore> storeOf(Settings settings, String prefix) {
        Map<String, String> replaced = new HashMap<>();
        // a drill reads the bucket of backups, with the keys that the node has for it
        Stream.of(BACKUP, prefix)
                .forEach(from -> OWN_KEYS.stream()
                        .filter(key -> settings.isSet(keyOf(from, key)))
                        .forEach(key -> replaced.put(key, settings.text(keyOf(from, key)))));
        if (replaced.containsKey(ACCESS_KEY)) {
            replaced.putAll(Map.of(CREDENTIALS, "keys", SESSION_TOKEN, ""));
        }
        UnaryOperator<String> settingNames =
                text -> text.replaceAll("jofka\\.tier\\.(url|endpoint|region|access-key|secret-key)", prefix + "$1");
        try {
            return TierSettings.store(settings.withOverrides(replaced), settingNames);
        } catch (Settings.BadSettings e) {
            throw new Settings.BadSettings(e.faults().stream().map(settingNames).toList());
        }
    }

    /** Validates the settings of all stores, and names those without effect. */
    public static List<String> warnings(Settings settings) {
        List<String> ofTiering = TierSettings.warnings(settings);
        List<String> others = Stream.of(BACKUP, RESTORE)
                .filter(prefix -> !settings.text(keyOf(prefix, URL)).isEmpty())
                .toList();
        others.forEach(prefix -> storeOf(settings, prefix));
        Stream<String> own = ALL.stream()
                .map(Setting::key)
                .filter(key -> settings.text(URL).isEmpty() && !URLS.contains(key) && settings.isSet(key))
                .map(key -> key + " has no effect without " + (key.startsWith(BACKUP) ? BACKUP_URL : URL));
        return others.isEmpty() ? Stream.concat(ofTiering.stream(), own).toList() : List.of();
    }
}
