package io.jofka.node.boot;

import io.jofka.node.settings.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tables of the node's own settings in docs/reference/config.md. */
final class SettingsTables {
    /** Titles with the patterns of their keys. The first match applies. */
    private static final List<Map.Entry<String, String>> SUBJECTS = List.of(
            Map.entry(
                    "Node and addresses",
                    "server\\..*|.*(address|port)|jofka\\.(cluster\\.id|data-dir|rack|listeners|kafka\\.outside|logging\\..*)"),
            Map.entry("Security", "jofka\\.(security|tls|oauth|peer)\\..*"),
            Map.entry("REST", "jofka\\.(rest|idempotency)\\..*"),
            Map.entry("Kafka port", "jofka\\.kafka\\..*"),
            Map.entry("Logs on disk", "jofka\\.log\\..*"),
            Map.entry("Controllers, replication and balancing", "jofka\\.(controller|replica|health|balance)\\..*"),
            Map.entry(
                    "Groups, transactions, queues and schemas",
                    "jofka\\.(groups|transactions|queues|push|registry)\\..*"),
            Map.entry("Tiered storage and backups", "jofka\\.(tier|backup|restore)\\..*"),
            Map.entry("Other settings", ".*"));

    private SettingsTables() {}

    static String bySubject() {
        StringBuilder page = new StringBuilder();
        List<Setting> left = new ArrayList<>(SettingsTable.ALL);
        for (Map.Entry<String, String> subject : SUBJECTS) {
            page.append("\n## " + subject.getKey() + "\n| key | default | range | meaning |\n|---|---|---|---|\n");
            left.stream()
                    .filter(setting -> setting.key().matches(subject.getValue()))
                    .map(SettingsTables::row)
                    .forEach(page::append);
            left.removeIf(setting -> setting.key().matches(subject.getValue()));
        }
        return page.toString();
    }

    private static String row(Setting setting) {
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        setting.key(),
                        setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`",
                        setting.min() == setting.max()
                                ? ""
                                : withUnit(setting, setting.min()) + " to " + withUnit(setting, setting.max()),
                        setting.doc());
    }

    /** Uses the largest unit that divides the number. */
    private static String withUnit(Setting setting, long number) {
        List<String> units = switch (setting.kind()) {
            case DURATION -> List.of("d", "h", "m", "s", "ms");
            case SIZE -> List.of("TiB", "GiB", "MiB", "KiB");
            case TEXT, SECRET, FLAG, NUMBER, PATH -> List.of();
        };
        return units.stream()
                .filter(unit -> number != 0 && number % setting.parse("1" + unit) == 0)
                .findFirst()
                .map(unit -> number / setting.parse("1" + unit) + unit)
                .orElse(Long.toString(number));
    }
}
