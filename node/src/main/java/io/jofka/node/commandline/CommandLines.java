package io.jofka.node.commandline;

import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Configures picocli for the commands of the node's jar. */
public final class CommandLines {
    private CommandLines() {}

    /** Returns the parser of an annotated command. It takes {@code @FILE} literally, and answers a mistake with the synopsis. */
    public static CommandLine of(Object command) {
        return new CommandLine(command)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(110)
                .setParameterExceptionHandler((mistake, _) -> report(mistake));
    }

    private static int report(ParameterException mistake) {
        CommandLine command = mistake.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(
                mistake instanceof UnmatchedArgumentException extra && !extra.isUnknownOption()
                        ? "jofka: too many arguments: " + String.join(" ", extra.getUnmatched())
                        : "jofka: " + mistake.getMessage());
        UnmatchedArgumentException.printSuggestions(mistake, err);
        Help help = command.getHelp();
        err.print(help.synopsisHeading() + help.synopsis(help.synopsisHeadingLength()));
        err.println("Add --help for details.");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
