package io.jofka.node.commandline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** The arguments {@code key=value} of a command. They are no map of picocli, which would interpret the quotes in values. */
public final class SettingArguments {
    public static final String LABEL = "KEY=VALUE";
    public static final String DESCRIPTION = "Settings, which docs/reference/config.md describes.";

    private SettingArguments() {}

    /** Returns the settings in the order of the arguments, of which there may be none. */
    public static Map<String, String> byKey(@Nullable List<String> arguments) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String argument : arguments == null ? List.<String>of() : arguments) {
            if (argument.indexOf('=') < 1) {
                throw new TypeConversionException("'" + argument + "' is not of the form key=value");
            }
            String[] parts = argument.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        return settings;
    }
}
