package io.jofka.cli;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;

/** Rejects command lines in which something would have no effect. */
final class Usage {
    private Usage() {}

    static void rejectIf(boolean isWrong, String reason) {
        if (isWrong) {
            throw new IllegalArgumentException(reason);
        }
    }

    /** Of two values of one name, such as {@code -c a=1 -c a=2}, the first would be lost. */
    static void rejectRepeatedNames(ParseResult parsed) {
        for (ParseResult command = parsed; command != null; command = command.subcommand()) {
            for (ArgSpec argument : Set.copyOf(command.matchedArgs())) {
                Set<String> names = new HashSet<>();
                for (String pair : Map.class.isAssignableFrom(argument.type())
                        ? argument.originalStringValues()
                        : List.<String>of()) {
                    String name = pair.split("=", 2)[0];
                    rejectIf(!names.add(name), name + " is given twice");
                }
            }
        }
    }

    /** Whether an option that all commands share is on the command line, before or after the command. */
    static boolean isGiven(ParseResult parsed, String option) {
        return parsed.hasMatchedOption(option) || (parsed.hasSubcommand() && isGiven(parsed.subcommand(), option));
    }
}
