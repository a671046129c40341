package io.jofka.node.balance;

import io.jofka.node.metadata.BalanceState;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.util.List;

/** The settings of the balancer, which {@link #SETTINGS} describes. */
public record BalanceConfig(String mode, long settleMs, long replaceAfterMs, long bytesPerSecond, int maxDiskPercent) {
    private static final String MODE = "jofka.balance.mode";
    private static final String SETTLE = "jofka.balance.settle-time";
    private static final String REPLACE_AFTER = "jofka.balance.replace-after";
    private static final String RATE = "jofka.balance.rate";
    private static final String MAX_DISK = "jofka.balance.max-disk-percent";

    public static final List<Setting> SETTINGS = List.of(
            Setting.text(
                    MODE,
                    BalanceState.DEFAULT,
                    "auto: replicas move by themselves. propose: moves are only planned. off: neither. default: auto,"
                            + " or propose in a cluster that was created without a balancer. A mode set at run time wins."),
            Setting.duration(
                    SETTLE,
                    "30s",
                    100,
                    Setting.DAY_MS,
                    "How long the brokers and the active controller must stay the same before replicas are spread."),
            Setting.duration(
                    REPLACE_AFTER,
                    "15m",
                    1_000,
                    365 * Setting.DAY_MS,
                    "How long a broker must be offline before its replicas are copied to other brokers."),
            Setting.size(
                    RATE,
                    "50MiB",
                    1 << 10,
                    1L << 40,
                    "Bytes per second that a node fetches for automatic moves, unless a throttle is set."),
            Setting.number(MAX_DISK, 90, 1, 100, "The balancer does not fill the disk of a broker beyond this."));

    public static BalanceConfig of(Settings settings) {
        String mode = settings.text(MODE);
        if (!BalanceState.MODES.contains(mode)) {
            throw new Settings.BadSettings(List.of(MODE + "=" + mode + " must be auto, propose, off or default"));
        }
        return new BalanceConfig(
                mode,
                settings.number(SETTLE),
                settings.number(REPLACE_AFTER),
                settings.number(RATE),
                settings.integer(MAX_DISK));
    }
}
