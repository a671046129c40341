package io.jofka.node.applications;

import io.jofka.api.model.StreamsAnswer;
import io.jofka.api.model.StreamsQuestion;
import io.jofka.api.model.StreamsQuestions;
import io.jofka.api.model.StreamsReport;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.rest.JsonBroadcast;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The members of stream-processing applications on all nodes. Thread-safe. */
public final class ClusterApplications {
    /** Asks a node for the members of stream-processing applications that are connected to it, and for their rows. */
    private static final Network.Call CALL = new Network.Call("STREAMS", Network.Lane.CONTROL);

    private static final int LIST_MS = 2_500;
    /** Longer than the timeout for a member's response. */
    private static final int QUERY_TIMEOUT_MS = 4_000;

    private final JsonBroadcast<NodeResult> others;
    private final MemberExchanges localMembers;

    /**
     * What one node wants to know from another.
     *
     * @param application all of them if empty
     * @param question for its members; absent if only their reports are needed
     */
    public record NodeQuery(String application, @Nullable StreamsQuestion question) {}

    /** The members connected to one node, and their query results. */
    public record NodeResult(List<MemberSnapshot> members, List<StreamsAnswer> answers) {}

    /**
     * @param nodes ids of all registered nodes
     * @param metrics gets the gauges of this node's members
     */
    public ClusterApplications(
            int self, Clock clock, Network net, Supplier<List<Integer>> nodes, PrometheusRegistry metrics) {

        this.localMembers = new MemberExchanges(self, clock);
        metrics.register(new StreamsGauges(() -> localMembers.members("")));
        this.others = new JsonBroadcast<>(self, net, CALL, nodes, NodeResult.class);
        others.serve(request -> queryLocal(JsonBroadcast.read(request, NodeQuery.class)));
    }

    /** Takes the report of a member, and waits for questions. */
    public StreamsQuestions exchange(String application, String member, StreamsReport report, int waitMs)
            throws InterruptedException {
        return localMembers.exchange(application, member, report, waitMs);
    }

    /** The members of all applications, sorted by name. */
    public List<MemberSnapshot> members() {
        return newest(ask(new NodeQuery("", null), LIST_MS).members());
    }

    /** The members of an application; empty if none runs. */
    public List<MemberSnapshot> members(String application) {
        return newest(ask(new NodeQuery(application, null), LIST_MS).members());
    }

    /** Asks all members of an application. Members that do not answer are missing in the answers. */
    public NodeResult ask(String application, StreamsQuestion question) {
        NodeResult all = ask(new NodeQuery(application, question), QUERY_TIMEOUT_MS);
        return new NodeResult(newest(all.members()), all.answers());
    }

    private NodeResult ask(NodeQuery inquiry, int timeoutMs) {
        List<NodeResult> all = others.ask(JsonBroadcast.bytes(inquiry), timeoutMs, () -> queryLocal(inquiry));
        return new NodeResult(
                all.stream().flatMap(one -> one.members().stream()).toList(),
                all.stream().flatMap(one -> one.answers().stream()).toList());
    }

    private NodeResult queryLocal(NodeQuery inquiry) {
        StreamsQuestion question = inquiry.question();
        List<CompletableFuture<StreamsAnswer>> asked =
                question == null ? List.of() : localMembers.ask(inquiry.application(), question);
        List<StreamsAnswer> responses = asked.stream()
                .map(response -> response.exceptionally(_ -> null).join())
                .filter(Objects::nonNull)
                .toList();
        return new NodeResult(localMembers.members(inquiry.application()), responses);
    }

    /** A member that has changed its node is still known to the one before. */
    private static List<MemberSnapshot> newest(List<MemberSnapshot> all) {
        Map<String, MemberSnapshot> newest = new TreeMap<>();
        for (MemberSnapshot member : all) {
            newest.merge(
                    member.application() + "/" + member.member(),
                    member,
                    (one, other) -> one.ageMs() <= other.ageMs() ? one : other);
        }
        return newest.values().stream()
                .sorted(Comparator.comparing(MemberSnapshot::application).thenComparing(MemberSnapshot::member))
                .toList();
    }
}
