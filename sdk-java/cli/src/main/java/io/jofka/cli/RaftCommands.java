package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.RaftStatus;
import io.jofka.api.model.RaftVoter;
import io.jofka.sdk.admin.QuorumAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "raft", addMethodSubcommands = false, description = "Show and manage the metadata quorum.")
final class RaftCommands {
    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private QuorumAdmin quorum() {
        return main.admin().quorum();
    }

    @Command(description = "Show the quorum and the lag of each node.")
    void status() {
        show(quorum().get());
    }

    private void show(RaftStatus status) {
        if (main.out().json()) {
            main.out().json(status);
            return;
        }
        main.out().details(status);
        List<RaftVoter> all = new ArrayList<>(status.voters());
        all.addAll(status.observers());
        main.out().line("");
        main.out()
                .list(
                        all,
                        number("NODE", RaftVoter::node),
                        text("ROLE", node -> role(status, node)),
                        number("LOG END", RaftVoter::logEndOffset),
                        number("LAG", RaftVoter::lagRecords),
                        number("LAST FETCH (ms ago)", RaftVoter::lastFetchMsAgo));
    }

    private static String role(RaftStatus status, RaftVoter node) {
        if (Objects.equals(status.leader(), node.node())) {
            return "leader";
        }
        return status.voters().contains(node) ? "voter" : "observer";
    }

    @Command(description = "Create a metadata snapshot now.")
    void snapshot() {
        main.out().details(quorum().createSnapshot());
    }

    @Command(
            description =
                    "Let the cluster use the metadata formats of this version, after which no node can go back to an"
                            + " earlier one.")
    void finishUpgrade() {
        main.out().printMessage("The metadata is at level " + quorum().finishUpgrade() + ".");
    }

    @Command(description = "Transfer the leadership of the quorum to another node.")
    void transfer(@Parameters(paramLabel = "NODE") int node) {
        show(quorum().transferLeadership(node));
    }

    @Command(description = "Let a removed controller vote again. New ones only need to be in server.cluster.peers.")
    void add(@Parameters(paramLabel = "NODE") int node) {
        show(quorum().addVoter(node));
    }

    @Command(description = "Remove a controller from the voters. If it leads, it hands over first.")
    void remove(@Parameters(paramLabel = "NODE") int node) {
        RaftStatus status = quorum().removeVoter(node);
        show(status);
        if (status.voters().size() < 3 && !main.out().json()) {
            main.note("with fewer than three voters, the loss of one stops the cluster");
        }
    }
}
