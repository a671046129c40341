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
    /** More than a member gets for its answer. */
    private static final int ASK_MS = 4_000;

    private final JsonBroadcast<Findings> others;
    private final MemberExchanges here;

    /**
     * What one node wants to know from another.
     *
     * @param application all of them if empty
     * @param question for its members; absent if only their reports are needed
     */
    public record Inquiry(String application, @Nullable StreamsQuestion question) {}

    /** What a node knows. */
    public record Findings(List<SeenMember> members, List<StreamsAnswer> answers) {}

    /**
     * @param nodes ids of all registered nodes
     * @param metrics gets the figures of this node's members
     */
    public ClusterApplications(
            int self, Clock clock, Network net, Supplier<List<Integer>> nodes, PrometheusRegistry metrics) {

        this.here = new MemberExchanges(self, clock);
        metrics.register(new StreamsGauges(() -> here.members("")));
        this.others = new JsonBroadcast<>(self, net, CALL, nodes, Findings.class);
        others.serve(request -> here(JsonBroadcast.read(request, Inquiry.class)));
    }

    /** Takes the report of a member, and waits for questions. */
    public StreamsQuestions exchange(String application, String member, StreamsReport report, int waitMs)
            throws InterruptedException {
        return here.exchange(application, member, report, waitMs);
    }

    /** The members of all applications, sorted by name. */
    public List<SeenMember> members() {
        return newest(ask(new Inquiry("", null), LIST_MS).members());
    }

    /** The members of an application; empty if none runs. */
    public List<SeenMember> members(String application) {
        return newest(ask(new Inquiry(application, null), LIST_MS).members());
    }

    /** Asks all members of an application. Members that do not answer are missing in the answers. */
    public Findings ask(String application, StreamsQuestion question) {
        Findings all = ask(new Inquiry(application, question), ASK_MS);
        return new Findings(newest(all.members()), all.answers());
    }

    private Findings ask(Inquiry inquiry, int timeoutMs) {
        List<Findings> all = others.ask(JsonBroadcast.bytes(inquiry), timeoutMs, () -> here(inquiry));
        return new Findings(
                all.stream().flatMap(one -> one.members().stream()).toList(),
                all.stream().flatMap(one -> one.answers().stream()).toList());
    }

    private Findings here(Inquiry inquiry) {
        StreamsQuestion question = inquiry.question();
        List<CompletableFuture<StreamsAnswer>> asked =
                question == null ? List.of() : here.ask(inquiry.application(), question);
        List<StreamsAnswer> answers = asked.stream()
                .map(answer -> answer.exceptionally(_ -> null).join())
                .filter(Objects::nonNull)
                .toList();
        return new Findings(here.members(inquiry.application()), answers);
    }

    /** A member that has changed its node is still known to the one before. */
    private static List<SeenMember> newest(List<SeenMember> all) {
        Map<String, SeenMember> newest = new TreeMap<>();
        for (SeenMember member : all) {
            newest.merge(
                    member.application() + "/" + member.member(),
                    member,
                    (one, other) -> one.ageMs() <= other.ageMs() ? one : other);
        }
        return newest.values().stream()
                .sorted(Comparator.comparing(SeenMember::application).thenComparing(SeenMember::member))
                .toList();
    }
}
