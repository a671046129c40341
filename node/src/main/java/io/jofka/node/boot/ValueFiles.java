package io.jofka.node.boot;

import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Settings whose values are in files, as container platforms provide them: {@code JOFKA_CLUSTER_ID_FILE} names the file
 * with the value of {@code JOFKA_CLUSTER_ID}.
 */
final class ValueFiles {
    static final String SUFFIX = "_FILE";

    private ValueFiles() {}

    /**
     * Returns the values by key, without the line end of the file.
     *
     * @throws Settings.BadSettings with all files that cannot be read and all settings that have two values
     */
    static Map<String, String> read(Map<String, String> environment) {
        Map<String, String> values = new HashMap<>();
        List<String> faults = new ArrayList<>();
        for (Setting setting : SettingsTable.ALL) {
            String name = SettingKeyCheck.environmentName(setting.key());
            String file = environment.get(name + SUFFIX);
            if (file == null) {
                continue;
            }
            String direct = environment.get(name);
            if (direct != null && !ServiceVariables.isInjected(direct)) {
                faults.add(name + " and " + name + SUFFIX + " are both set; remove one of them");
                continue;
            }
            try {
                values.put(setting.key(), Files.readString(Path.of(file)).stripTrailing());
            } catch (IOException | IllegalArgumentException e) {
                faults.add(name + SUFFIX + "=" + file + " cannot be read");
            }
        }
        if (!faults.isEmpty()) {
            throw new Settings.BadSettings(faults);
        }
        return values;
    }
}
