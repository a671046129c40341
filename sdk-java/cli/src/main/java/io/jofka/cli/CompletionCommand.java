package io.jofka.cli;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "completion",
        description = "Print a shell completion script.",
        footer = {"%nFor the current shell:", "  source <(jofka completion bash)", "  source <(jofka completion zsh)"})
final class CompletionCommand implements Callable<Integer> {
    /** Commands of the launcher. */
    private static final List<String> LAUNCHER = List.of(
            "up", "status", "stop", "start", "restart", "kill", "pause", "resume", "down", "certs", "test", "build",
            "version", "help");

    /** The supported shells. */
    enum Shell {
        bash,
        zsh
    }

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    /** Unused for now: the script detects which of the two shells runs it. The parameter allows adding others. */
    @SuppressWarnings("UnusedVariable")
    @Parameters(paramLabel = "bash|zsh", description = "The shell; the script works in both.")
    private Shell shell = Shell.bash;

    @Override
    public Integer call() {
        CommandLine all = main.commands();
        LAUNCHER.forEach(name -> all.addSubcommand(name, CommandSpec.create()));
        Objects.requireNonNull(all.getSubcommands().get("import")).addSubcommand("kafka", CommandSpec.create());
        main.out().print(AutoComplete.bash("jofka", all));
        return ExitCode.DONE.number();
    }
}
