package io.jofka.node.metadata;

import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Reads the balancer's mode and the pinned partitions from an image. Like {@link NamedConfigs}, they are stored with the
 * settings of nodes.
 */
public final class BalanceState {
    /** Name of the settings with the mode. Followed by a topic's id, it names those with the topic's pins. */
    public static final String NAME = "balance:";

    /** Key of the mode that an operator has set on the running cluster. */
    public static final String MODE = "mode";

    /** Key of the mode that the cluster was created with. Clusters of earlier versions have none. */
    public static final String INITIAL_MODE = "initial-mode";

    /** Key of a topic's pins: one bit for each partition, in Base64. */
    public static final String PINS = "pins";

    /** Key of those pins that an operator has asked for, as opposed to those that come with an assignment. */
    public static final String EXPLICIT_PINS = "explicit-pins";

    public static final String AUTO = "auto";
    public static final String PROPOSE = "propose";
    public static final String OFF = "off";
    public static final String DEFAULT = "default";
    public static final List<String> MODES = List.of(AUTO, PROPOSE, OFF, DEFAULT);

    private BalanceState() {}

    /** The mode in effect on a node that was started with {@code startMode}. */
    public static String mode(ClusterImage image, String startMode) {
        Map<String, String> stored = image.nodeConfigs(NAME);
        return stored.getOrDefault(
                MODE, startMode.equals(DEFAULT) ? stored.getOrDefault(INITIAL_MODE, PROPOSE) : startMode);
    }

    /** Returns a copy. */
    public static BitSet pins(ClusterImage image, UUID topic) {
        return bits(image, topic, PINS);
    }

    /** Returns a copy. */
    public static BitSet explicitPins(ClusterImage image, UUID topic) {
        return bits(image, topic, EXPLICIT_PINS);
    }

    private static BitSet bits(ClusterImage image, UUID topic, String key) {
        return BitSet.valueOf(
                Base64.getDecoder().decode(image.nodeConfigs(NAME + topic).getOrDefault(key, "")));
    }
}
