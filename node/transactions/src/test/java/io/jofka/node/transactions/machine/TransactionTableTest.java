package io.jofka.node.transactions.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The table in docs/internals/transactions.md is what the machine does; {@code -Dgolden=update} writes it again. */
final class TransactionTableTest {
    private static final Path PAGE = Path.of("../../docs/internals/transactions.md");
    private static final String BEGIN = "<!-- made by TransactionTableTest -->\n";
    private static final String END = "<!-- end -->\n";

    /** A transactional id in one of its states, with an owner and the one before it. */
    private static final class Scene {
        final Transactions coordinator = new Transactions();
        ProducerEpoch last = coordinator.owner(Transactions.init(Optional.empty()));

        ProducerEpoch owner() {
            return coordinator.head().owner();
        }

        void empty() {
            coordinator.owner(Transactions.init(Optional.of(last)));
        }

        void ongoing() {
            empty();
            coordinator.ask(Transactions.add(owner(), 0));
        }

        void ended(boolean commit) {
            ongoing();
            last = owner();
            coordinator.ask(Transactions.end(last, commit, true));
        }

        void complete(boolean commit) {
            ended(commit);
            coordinator.writeMarkers();
        }

        String trace(TransactionRequest<?> request) {
            TransactionRecord.Head before = coordinator.head();
            Optional<Outcome<?>> response = coordinator.response(coordinator.send(request));
            TransactionRecord.Head after = coordinator.head();
            String result = response.map(outcome -> switch (outcome) {
                        case Outcome.Ok<?> _ -> "ok";
                        case Outcome.Rejected<?>(Fault fault, String _, String _) -> fault.name();
                    })
                    .orElse("waits");
            return result
                    + (after.owner().equals(before.owner()) ? "" : ", next epoch")
                    + (after.number() == before.number() ? "" : ", next number")
                    + (after.state() == before.state() ? "" : ", " + after.state());
        }
    }

    private static Map<TransactionState, Consumer<Scene>> states() {
        Map<TransactionState, Consumer<Scene>> states = new LinkedHashMap<>();
        states.put(TransactionState.EMPTY, Scene::empty);
        states.put(TransactionState.ONGOING, Scene::ongoing);
        states.put(TransactionState.PREPARE_COMMIT, scene -> scene.ended(true));
        states.put(TransactionState.PREPARE_ABORT, scene -> scene.ended(false));
        states.put(TransactionState.COMPLETE_COMMIT, scene -> scene.complete(true));
        states.put(TransactionState.COMPLETE_ABORT, scene -> scene.complete(false));
        return states;
    }

    private static Map<String, Function<Scene, TransactionRequest<?>>> requests() {
        Map<String, Function<Scene, TransactionRequest<?>>> requests = new LinkedHashMap<>();
        requests.put("init", scene -> Transactions.init(Optional.empty()));
        requests.put("init with the epoch", scene -> Transactions.init(Optional.of(scene.owner())));
        requests.put("init with the last epoch", scene -> Transactions.init(Optional.of(scene.last)));
        requests.put("add a partition", scene -> Transactions.add(scene.owner(), 1));
        requests.put("add a partition, last epoch", scene -> Transactions.add(scene.last, 1));
        requests.put("verify a partition", scene -> Transactions.verify(scene.owner(), 0));
        requests.put("commit", scene -> Transactions.end(scene.owner(), true, false));
        requests.put("abort", scene -> Transactions.end(scene.owner(), false, false));
        requests.put("commit, version 5", scene -> Transactions.end(scene.owner(), true, true));
        requests.put("abort, version 5", scene -> Transactions.end(scene.owner(), false, true));
        requests.put("commit with the last epoch", scene -> Transactions.end(scene.last, true, true));
        requests.put("abort with the last epoch", scene -> Transactions.end(scene.last, false, true));
        requests.put("abort by an operator", _ -> new TransactionRequest.Abort(Transactions.ID, false));
        return requests;
    }

    /** For each cell of the table, a coordinator that has answered its request. */
    static List<Transactions> coordinators() {
        List<Transactions> all = new ArrayList<>();
        requests()
                .values()
                .forEach(request -> states().values().forEach(reach -> {
                    Scene scene = new Scene();
                    reach.accept(scene);
                    scene.coordinator.send(request.apply(scene));
                    scene.coordinator.pass(5_000);
                    all.add(scene.coordinator);
                }));
        return all;
    }

    @Test
    void thePageShowsWhatTheMachineDoes() throws IOException {
        StringBuilder table = new StringBuilder(BEGIN).append("| request |");
        states().keySet().forEach(state -> table.append(' ').append(state).append(" |"));
        table.append("\n|---|").append("---|".repeat(states().size())).append('\n');
        requests().forEach((name, request) -> {
            table.append("| ").append(name).append(" |");
            states().forEach((state, reach) -> {
                Scene scene = new Scene();
                reach.accept(scene);
                assertThat(scene.coordinator.head().state(), is(state));
                table.append(' ').append(scene.trace(request.apply(scene))).append(" |");
            });
            table.append('\n');
        });
        table.append(END);
        String page = Files.readString(PAGE);
        String expected =
                page.substring(0, page.indexOf(BEGIN)) + table + page.substring(page.indexOf(END) + END.length());
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, expected);
        }
        assertThat("run with -Dgolden=update and read the diff", Files.readString(PAGE), is(expected));
    }
}
