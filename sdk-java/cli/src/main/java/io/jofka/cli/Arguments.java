package io.jofka.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes the command-line arguments as UTF-8. The JVM uses the locale, and cron, systemd and containers have none,
 * which would corrupt a key with an umlaut.
 */
final class Arguments {
    /** The command line of this process, separated by zero bytes. Exists only on Linux. */
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private static final char REPLACEMENT = '\uFFFD';

    private Arguments() {}

    /** Decodes the arguments of {@code main} as UTF-8, whatever the locale. */
    static String[] of(String[] given) {
        if (List.of(given).stream().allMatch(Arguments::isAscii)) {
            return given;
        }
        try {
            return of(given, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException e) {
            // not Linux, so the JVM does not depend on the locale
            return of(given, new byte[0]);
        }
    }

    /** {@code commandLine} must end with the given arguments. */
    static String[] of(String[] given, byte[] commandLine) {
        List<byte[]> typed = parts(commandLine);
        int before = typed.size() - given.length;
        String[] read = given.clone();
        for (int i = 0; i < given.length; i++) {
            if (before >= 0 && isUtf8(typed.get(before + i))) {
                read[i] = new String(typed.get(before + i), StandardCharsets.UTF_8);
            } else if (given[i].indexOf(REPLACEMENT) >= 0) {
                throw new IllegalArgumentException("argument '" + given[i] + "' is not UTF-8");
            }
        }
        return read;
    }

    private static List<byte[]> parts(byte[] commandLine) {
        List<byte[]> parts = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] == 0) {
                parts.add(Arrays.copyOfRange(commandLine, from, i));
                from = i + 1;
            }
        }
        return parts;
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 128);
    }

    private static boolean isUtf8(byte[] bytes) {
        return Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);
    }
}
