package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupResponse.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The table of states in docs/internals/groups.md is what the machine does; {@code -Dgolden=update} writes it anew. */
final class GroupStatesTest {
    private static final Path PAGE = Path.of("../../docs/internals/groups.md");
    private static final String BEGIN = "<!-- made by GroupStatesTest -->\n";
    private static final String END = "<!-- end -->\n";

    /** A group with up to two classic consumers and one of the consumer protocol. */
    private static final class Scene {
        final Coordinator coordinator = new Coordinator(FakeTopics.NONE.with("orders", 2));
        final OldConsumer a = new OldConsumer(coordinator, "a", true);
        final OldConsumer b = new OldConsumer(coordinator, "b", true);
        final io.jofka.node.groups.machine.Consumer modern =
                new io.jofka.node.groups.machine.Consumer(coordinator, "g", "m", Optional.empty(), "orders");
        int joins;

        void gathering() {
            joins = a.join();
        }

        void begun() {
            gathering();
            coordinator.pass(200);
            a.classic.joined(joins);
        }

        void classic() {
            begun();
            a.take();
        }

        void consumers() {
            modern.join();
        }

        void follow() {
            if (modern.epoch > 0) {
                modern.beat();
            } else if (!a.classic.id.isEmpty()) {
                coordinator.send(a.classic.joinRequest());
            }
        }

        String state() {
            Description group = coordinator.ask(new DescribeGroup("g"));
            return group.type().toString().toLowerCase(java.util.Locale.ROOT) + " " + group.state();
        }
    }

    private static Map<String, Consumer<Scene>> starts() {
        Map<String, Consumer<Scene>> starts = new LinkedHashMap<>();
        starts.put("classic EMPTY", scene -> {
            scene.classic();
            scene.coordinator.ask(scene.a.classic.leave());
        });
        starts.put("classic PREPARING_REBALANCE", Scene::gathering);
        starts.put("classic COMPLETING_REBALANCE", Scene::begun);
        starts.put("classic STABLE", Scene::classic);
        starts.put("consumer EMPTY", scene -> {
            scene.consumers();
            scene.modern.leave(ConsumerHeartbeat.LEAVE);
        });
        starts.put("consumer STABLE", Scene::consumers);
        starts.put("consumer RECONCILING", scene -> {
            scene.consumers();
            scene.coordinator.change(scene.coordinator.topics.with("orders", 3));
        });
        return starts;
    }

    private static Map<String, Consumer<Scene>> events() {
        Map<String, Consumer<Scene>> events = new LinkedHashMap<>();
        events.put("a classic member joins", scene -> scene.b.join());
        events.put(
                "a consumer member joins",
                scene -> new io.jofka.node.groups.machine.Consumer(
                                scene.coordinator, "g", "n", Optional.empty(), "orders")
                        .join());
        events.put("time for joining is over", scene -> scene.coordinator.pass(200));
        events.put("the leader assigns", scene -> scene.a.classic.sync(List.of()));
        events.put("a member follows or joins again", Scene::follow);
        events.put("topics change", scene -> scene.coordinator.change(scene.coordinator.topics.with("orders", 4)));
        events.put("the last member leaves", scene -> {
            scene.coordinator.send(scene.a.classic.leave());
            scene.coordinator.send(scene.modern.request(ConsumerHeartbeat.LEAVE, 0));
        });
        events.put("the coordinator moves", scene -> scene.coordinator.move());
        return events;
    }

    @Test
    void thePageShowsWhatTheMachineDoes() throws IOException {
        StringBuilder table = new StringBuilder(BEGIN).append("| from |");
        events().keySet().forEach(event -> table.append(' ').append(event).append(" |"));
        table.append("\n|---|").append("---|".repeat(events().size())).append('\n');
        starts().forEach((from, start) -> {
            table.append("| ").append(from).append(" |");
            events().values().forEach(event -> {
                Scene scene = new Scene();
                start.accept(scene);
                assertThat(scene.state(), is(from));
                event.accept(scene);
                String to = scene.state();
                table.append(' ').append(to.equals(from) ? "-" : to).append(" |");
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
