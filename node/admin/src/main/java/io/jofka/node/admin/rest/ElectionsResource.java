package io.jofka.node.admin.rest;

import io.jofka.api.model.ElectionCandidate;
import io.jofka.api.model.ElectionResult;
import io.jofka.api.model.ElectionSpec;
import io.jofka.node.broker.LeaderElections;
import io.jofka.node.broker.LeaderElections.Candidate;
import io.jofka.node.broker.LeaderElections.Elected;
import io.jofka.node.broker.ReplicaDescriptions.LogEnd;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClusterAdmin.ElectionRequest;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecordLosses;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.LossListener;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manual leader elections for a partition. */
@Singleton
@Path("/topics/{topic}/partitions/{partition}/elect-leader")
@Produces(MediaType.APPLICATION_JSON)
public final class ElectionsResource {
    private static final System.Logger LOG = System.getLogger(ElectionsResource.class.getName());

    private final Platform platform;
    private final LossListener lossListener;
    private final TopicViews views;
    private final MetadataChanges changes = new MetadataChanges();
    private final LeaderElections elections;

    @Inject
    ElectionsResource(Platform platform, LossListener lossListener) {
        this.lossListener = lossListener;
        this.platform = platform;
        this.views = new TopicViews(platform);
        this.elections = new LeaderElections(
                platform.metadata().cluster(),
                platform.images(),
                platform.partitions().replicas());
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response elect(
            @PathParam("topic") String name,
            @PathParam("partition") String partition,
            ElectionSpec spec,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        TopicImage topic = views.find(name);
        int number = views.find(topic, partition).partition();
        ElectionRequest electionRequest = new ElectionRequest(new PartitionRef(topic.name(), number), node(spec));
        if (!dryRun
                && kind(spec) == Election.UNCLEAN
                && (!topic.internal() || RecordLosses.MARKED_TOPICS.contains(topic.name()))) {
            Elected plan = changes.await(
                            elections.elect(Election.UNCLEAN, List.of(electionRequest), true, timeoutMs), timeoutMs, "")
                    .value();
            if (plan.unclean()) {
                long logEnd = logOfLeader(plan).map(LogEnd::endOffset).orElse(0L);
                prepareLoss(topic, new TopicPartition(topic.id(), number), logEnd);
                electionRequest = new ElectionRequest(new PartitionRef(topic.name(), number), plan.leader());
            }
        }
        MetadataChanges.Done<Elected> done =
                changes.await(elections.elect(kind(spec), List.of(electionRequest), dryRun, timeoutMs), timeoutMs, "");
        Optional<Integer> epoch = dryRun
                ? Optional.empty()
                : platform.images()
                        .current()
                        .topic(topic.id())
                        .flatMap(now -> now.partition(number))
                        .filter(now -> now.leader() == done.value().leader())
                        .map(PartitionImage::leaderEpoch);
        Response.ResponseBuilder response = Response.ok(view(topic.name(), number, done.value(), epoch.orElse(null)));
        return dryRun
                ? response.build()
                : response.header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), done.index())
                        .build();
    }

    private void prepareLoss(TopicImage topic, TopicPartition partition, long logEnd) {
        if (!topic.name().equals(TransactionMarkers.COORDINATOR_TOPIC)) {
            abortTransactions(topic, partition);
        }
        if (topic.internal()) {
            new GapRecorder(platform).planPlaceholder(partition, logEnd);
        } else {
            new GapRecorder(platform).plan(partition, logEnd);
        }
    }

    /** If a transaction coordinator is unavailable, records the loss in the metadata, so that it aborts later and the election can proceed. */
    private void abortTransactions(TopicImage topic, TopicPartition partition) {
        try {
            if (platform.images().current().topic(TransactionMarkers.COORDINATOR_TOPIC).stream()
                    .flatMap(states -> states.partitions().stream())
                    .allMatch(one -> one.leader() >= 0)) {
                lossListener.beforeLoss(topic, partition);
                return;
            }
        } catch (ProblemException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "Open transactions in " + topic.name() + "-" + partition.partition()
                            + " are aborted when their coordinators are available: "
                            + e.problem().detail());
        }
        new GapRecorder(platform).recordLoss(partition);
    }

    private static int node(ElectionSpec spec) {
        Integer node = spec.node();
        if (node == null) {
            return -1;
        }
        if (node < 0) {
            throw BodyFields.invalid("/node", "'node' must be the id of a node, not " + node + ".");
        }
        return node;
    }

    /** Data loss must be accepted explicitly and is never implied by another option. */
    private static Election kind(ElectionSpec spec) {
        boolean preferred = Boolean.TRUE.equals(spec.preferred());
        boolean lossy = Boolean.TRUE.equals(spec.acceptLoss());
        if (preferred && (lossy || spec.node() != null)) {
            throw BodyFields.invalid("/preferred", "'preferred' cannot be combined with 'acceptLoss' or 'node'.");
        }
        if (lossy) {
            return Election.UNCLEAN;
        }
        if (preferred) {
            return Election.PREFERRED;
        }
        if (spec.node() == null) {
            throw BodyFields.invalid(
                    "",
                    "Specify the leader to elect: 'preferred': true, or 'node', or 'acceptLoss': true if no in-sync"
                            + " replica is running.");
        }
        return Election.DESIGNATED;
    }

    private static ElectionResult view(String topic, int partition, Elected elected, @Nullable Integer leaderEpoch) {
        // transactions that are open in the log are aborted there
        Long lostFrom = elected.unclean()
                ? logOfLeader(elected).map(LogEnd::stableOffset).orElse(0L)
                : null;
        return new ElectionResult(
                topic,
                partition,
                elected.leader(),
                leaderEpoch,
                elected.unclean(),
                lostFrom,
                elected.candidates().stream().map(ElectionsResource::view).toList());
    }

    private static ElectionCandidate view(Candidate candidate) {
        Optional<LogEnd> end = candidate.end();
        return new ElectionCandidate(
                candidate.node(),
                end.map(LogEnd::lastEpoch).filter(epoch -> epoch >= 0).orElse(null),
                end.map(LogEnd::startOffset).orElse(null),
                end.map(LogEnd::endOffset).orElse(null),
                end.map(LogEnd::highWatermark).orElse(null));
    }

    private static Optional<LogEnd> logOfLeader(Elected elected) {
        return elected.candidates().stream()
                .filter(one -> one.node() == elected.leader())
                .findFirst()
                .flatMap(Candidate::end);
    }
}
