package io.jofka.node.transactions.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.model.Transaction;
import io.jofka.api.model.TransactionEnd;
import io.jofka.api.model.TransactionOffsets;
import io.jofka.api.model.TransactionSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.rest.ApiNames;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.TransactionCursor;
import io.jofka.node.rest.resource.BodyReader;
import io.jofka.node.server.Platform;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import io.jofka.node.transactions.machine.TransactionState;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one transactional id. Its owner sends a cursor with each request; no node keeps anything for it.
 * Records join the transaction on the data path.
 */
@Singleton
@Path("/transactions/{transaction}")
@Produces(MediaType.APPLICATION_JSON)
public final class TransactionResource {
    private static final int DEFAULT_TIMEOUT_MS = 60_000;

    private final ClusterTransactions transactions;
    private final TransactionViews views;
    private final GroupOffsetsInTransaction offsets;
    private final MetadataImages images;
    private final BodyReader bodies = new BodyReader();

    @Inject
    TransactionResource(Platform platform, ClusterCoordinators coordinators) {
        this.transactions = coordinators.transactions();
        this.images = platform.images();
        this.views = new TransactionViews(transactions, images);
        this.offsets = new GroupOffsetsInTransaction(coordinators, images, platform.clock());
    }

    private <A extends TransactionResponse> Outcome<A> outcome(TransactionRequest<A> request) {
        return GroupCalls.await(transactions.ask(request, GroupCalls.RETRY_TIMEOUT_MS), 0);
    }

    @GET
    public Transaction get(@PathParam("transaction") String id) {
        return views.transaction(valueOrThrow(outcome(new Describe(id))));
    }

    /** Takes over the transactional id. */
    @PUT
    public Transaction own(@PathParam("transaction") String id, InputStream entity) {
        if (id.length() > TransactionsResource.MAX_ID) {
            // Kafka clients may use longer ones, but the id is part of every cursor
            throw ProblemException.parameter(
                    "transaction",
                    "A transactional id must have at most " + TransactionsResource.MAX_ID + " characters.");
        }
        int timeoutMs = bodies.readOptional(TransactionSpec.class, entity)
                .map(spec ->
                        BodyFields.integer("timeoutMs", spec.timeoutMs(), 1, Integer.MAX_VALUE, DEFAULT_TIMEOUT_MS))
                .orElse(DEFAULT_TIMEOUT_MS);
        Owner owner = valueOrThrow(outcome(new Init(id, timeoutMs, Optional.empty())));
        return TransactionViews.ownerView(ApiNames.of(TransactionState.EMPTY), cursor(id, owner.producer()));
    }

    private TransactionCursor cursor(String id, ProducerEpoch producer) {
        return TransactionCursor.of(
                id, producer.id(), producer.epoch(), images.current().index());
    }

    @POST
    @Path("/offsets")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response offsets(@PathParam("transaction") String id, TransactionOffsets body) {
        offsets.add(TransactionCursor.ofBody(body.cursor(), id), body);
        return Response.noContent().build();
    }

    @POST
    @Path("/commit")
    @Consumes(MediaType.APPLICATION_JSON)
    public Transaction commit(@PathParam("transaction") String id, TransactionEnd body) {
        TransactionCursor cursor = TransactionCursor.ofBody(body.cursor(), id);
        boolean mayBeEmpty = cursor.sequences().isEmpty();
        Outcome<Owner> outcome = outcome(new End(id, producer(cursor), true, true, OptionalLong.empty(), mayBeEmpty));
        return TransactionViews.ownerView(
                ApiNames.of(TransactionState.PREPARE_COMMIT),
                cursor(id, valueOrThrow(outcome).producer()));
    }

    private static ProducerEpoch producer(TransactionCursor cursor) {
        return new ProducerEpoch(cursor.producerId(), cursor.epoch());
    }

    /** Aborts the transaction of the caller or, without a cursor, that of a producer that is gone. */
    @POST
    @Path("/abort")
    public Transaction abort(
            @PathParam("transaction") String id, @QueryParam("dryRun") @Nullable Boolean dryRun, InputStream entity) {
        CallerAccess access = CallerAccess.current();
        Optional<TransactionEnd> body = bodies.readOptional(TransactionEnd.class, entity);
        if (body.isEmpty() || body.get().cursor() == null) {
            access.require(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER.name());
            return views.transaction(valueOrThrow(outcome(new Abort(id, Boolean.TRUE.equals(dryRun)))));
        }
        access.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id);
        if (dryRun != null) {
            throw ProblemException.parameter("dryRun", "'dryRun' is only for transactions of other producers.");
        }
        TransactionCursor cursor = TransactionCursor.ofBody(body.get().cursor(), id);
        Owner owner = valueOrThrow(outcome(new End(id, producer(cursor), false, true)));
        return TransactionViews.ownerView(ApiNames.of(TransactionState.PREPARE_ABORT), cursor(id, owner.producer()));
    }
}
