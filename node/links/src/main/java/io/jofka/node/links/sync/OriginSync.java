package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.machine.LinkOrigins;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.Question;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.SchemaCopy;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks a source where it copies from and which schema ids it has issued, and answers the links of other clusters. Thread-safe; blocks. */
public record OriginSync(LinkContext context) {
    private static final int CATCH_UP_MS = 1_000;

    public Answer answer(Question question, RequestContext call) {
        // of two links that are created at the same time, at least one must see the other. Without a controller, none
        // is created
        var _ = context.platform().images().catchUp(CATCH_UP_MS);
        Answer.Builder answer = Answer.newBuilder();
        if (question.getCompactedCount() > 0) {
            return new SourceCompaction(context).answer(question, call.client().access()::mayDo);
        } else if (question.hasQueues()) {
            try {
                return answer.setQueues(context.queues()
                                .answer(question.getQueues(), call.client().access()::mayDo))
                        .build();
            } catch (ProblemException e) {
                return answer.setProblem(e.problem().detail()).build();
            }
        }
        ClusterImage image = context.image();
        // a link that has promoted all its copies gives way to the link of the way back
        List<LinkRow> following = LinkRows.links(image).stream()
                .filter(link -> !link.getIsFinished())
                .filter(link -> !LinkRows.hasPromoted(image, link.getName())
                        || !LinkRows.copies(image, link.getName()).isEmpty())
                .toList();
        return answer.setOrigins(LinkOrigins.of(following))
                .setMaxSchemaId(context.schemas().reads().state().maxId())
                .build();
    }

    static Answer ask(SourceAdmin source) {
        return source.ask(Question.getDefaultInstance()).orElse(Answer.getDefaultInstance());
    }

    /** Stores what the source says, reserves schema ids, and returns the link with that. */
    LinkRow run(LinkRow link, SourceAdmin source) {
        Answer answer = ask(source);
        if (!answer.getOrigins().equals(link.getOrigins())) {
            context.table().changeLink(link.getName(), row -> row.setOrigins(answer.getOrigins()));
        }
        LinkRow now = LinkTable.require(context.image(), link.getName()).toBuilder()
                .setOrigins(answer.getOrigins())
                .build();
        if (!now.getIsFinished()) {
            reserveIds(now, answer.getMaxSchemaId());
        }
        return now;
    }

    void reserveIds(LinkRow link, int issued) {
        RegistryState here = context.schemas().reads().state();
        if (LinkOrigins.mustReserve(link, context.image().clusterId(), here.maxId(), issued)) {
            var nothing = new SchemaCopy.Source(new RegistryState(FeatureTable.EMPTY), "", Set.of(), List.of());
            var scope = new SchemaCopy.Scope(List.of(), LinkOrigins.above(issued), Map.of());
            try {
                context.schemas()
                        .apply(SchemaCopy.plan(
                                here,
                                nothing,
                                SchemaCopy.Policy.IMPORT,
                                scope,
                                context.schemas().maxBytes()));
            } catch (RegistryError e) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED, "Schema ids cannot be reserved: " + e.getMessage());
            }
        }
    }

    boolean copiesAcls(LinkRow link) {
        return link.getAcls() && !LinkOrigins.returnsAcls(link, context.image().clusterId());
    }

    boolean copiesSchemas(LinkRow link) {
        return link.getRegistry()
                && !LinkOrigins.returnsSchemas(link, context.image().clusterId());
    }

    /** Has an error for each kind that the link is to copy, and must not. */
    Report cycles(LinkRow link) {
        Report report = new Report();
        if (link.getAcls() && !copiesAcls(link)) {
            report.add("copied-both-ways", "ACLs", "acls");
        }
        if (link.getRegistry() && !copiesSchemas(link)) {
            report.add("copied-both-ways", "schemas", "registry");
        }
        return report;
    }

    void requireNoCycle(LinkRow link) {
        Report cycles = cycles(link);
        if (cycles.hasErrors()) {
            throw new ProblemException(Fault.POLICY_VIOLATION, String.join(" ", cycles.errors()));
        }
    }
}
