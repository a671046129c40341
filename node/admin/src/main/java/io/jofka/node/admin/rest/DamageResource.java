package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.DamageReport;
import io.jofka.api.model.DamagedOffsets;
import io.jofka.api.model.RepairSpec;
import io.jofka.api.model.ReplicaDamage;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.broker.PartitionDamage.Action;
import io.jofka.node.broker.PartitionDamage.Report;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.LossListener;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The damage in the replicas of a partition, and what an operator can do about it. */
@Singleton
@Path("/topics/{topic}/partitions/{partition}/damage")
@Produces(MediaType.APPLICATION_JSON)
public final class DamageResource {
    private final PartitionDamage damage;
    private final TopicViews views;
    private final LossListener lossListener;

    @Inject
    DamageResource(Platform platform, PartitionDamage damage, LossListener lossListener) {
        this.damage = damage;
        this.views = new TopicViews(platform);
        this.lossListener = lossListener;
    }

    @GET
    public DamageReport describe(@PathParam("topic") String name, @PathParam("partition") String partition) {
        TopicImage topic = views.find(name);
        return report(topic, views.find(topic, partition), Action.DESCRIBE, List.of());
    }

    @POST
    @Path("/repair")
    @Consumes(MediaType.APPLICATION_JSON)
    public DamageReport repair(
            @PathParam("topic") String name, @PathParam("partition") String partition, RepairSpec spec) {
        TopicImage topic = views.find(name);
        PartitionImage found = views.find(topic, partition);
        boolean scrub = Boolean.TRUE.equals(spec.scrub());
        if (scrub == Boolean.TRUE.equals(spec.acceptLoss())) {
            throw BodyFields.invalid("", "Set either 'scrub': true or 'acceptLoss': true.");
        }
        return scrub
                ? report(topic, found, Action.SCRUB, List.of())
                : report(topic, found, Action.DESCRIBE, acceptLoss(topic, found));
    }

    /** The followers then repair their logs from the leader's. */
    private List<DamagedOffsets> acceptLoss(TopicImage topic, PartitionImage partition) {
        if (partition.leader() < 0) {
            throw new ProblemException(Problem.of(
                    Fault.LEADER_NOT_AVAILABLE,
                    "The partition has no leader. Start its nodes, or elect a leader with acceptLoss."));
        }
        TopicPartition id = new TopicPartition(topic.id(), partition.partition());
        if (damage.ask(partition.leader(), id, Action.DESCRIBE).join() instanceof Outcome.Ok<Report>(Report found)
                && !found.damaged().isEmpty()) {
            lossListener.beforeLoss(topic, id);
        }
        return ProblemException.valueOrThrow(
                        damage.ask(partition.leader(), id, Action.ACCEPT_LOSS).join())
                .givenUp();
    }

    private DamageReport report(
            TopicImage topic, PartitionImage partition, Action action, List<DamagedOffsets> givenUp) {
        TopicPartition id = new TopicPartition(topic.id(), partition.partition());
        List<CompletableFuture<ReplicaDamage>> asked = partition.replicas().stream()
                .map(node -> damage.ask(node, id, action).thenApply(result -> view(node, result)))
                .toList();
        return new DamageReport(
                topic.name(),
                partition.partition(),
                asked.stream().map(CompletableFuture::join).toList(),
                givenUp);
    }

    private static ReplicaDamage view(int node, Outcome<Report> result) {
        return switch (result) {
            case Outcome.Ok<Report>(Report report) ->
                new ReplicaDamage(
                        node,
                        report.damaged(),
                        report.scrubbing(),
                        report.scrubbedMs() > 0 ? report.scrubbedMs() : null,
                        null);
            case Outcome.Rejected<Report> rejected ->
                new ReplicaDamage(node, List.of(), false, null, rejected.detail());
        };
    }
}
