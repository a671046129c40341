package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.Certainty;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The application that has a transactional id, over REST or with Kafka's producer. */
public final class TransactionOwner implements AutoCloseable {
    private static final int TIMEOUT_MS = 900_000;

    private final World world;
    private final String id;
    private final List<Request> answered = new ArrayList<>();
    private @Nullable String cursor;
    private @Nullable KafkaProducer<String, String> kafka;
    private @Nullable TransactionFacts running;
    private boolean hasRecords;
    /** Only a later change may end a transaction against the owner's will. */
    private int changesBefore;

    private TransactionOwner(World world, String id) {
        this.world = world;
        this.id = id;
    }

    public static TransactionOwner of(World world, String id) {
        return world.client(TransactionOwner.class, id, () -> new TransactionOwner(world, id));
    }

    /** Returns the running transaction, and begins one with the given interface if there is none. */
    public TransactionFacts begin(boolean withKafka) {
        if (running != null) {
            return running;
        }
        if (withKafka && kafka == null) {
            cursor = null;
            changesBefore = world.model().changes();
            kafka = KafkaClients.producer(world, Map.of("transactional.id", id, "transaction.timeout.ms", TIMEOUT_MS));
            call(kafka::initTransactions);
        } else if (!withKafka && cursor == null) {
            takeOver();
        }
        if (kafka != null) {
            kafka.beginTransaction();
        }
        running = new TransactionFacts();
        return running;
    }

    private void call(Runnable call) {
        world.site().await("Kafka's transactional producer", Executors.callable(call));
    }

    /** A new process takes the id, which aborts the running transaction. */
    public void takeOver() {
        close();
        Request request = Request.put("/transactions/" + id, Map.of("timeoutMs", TIMEOUT_MS));
        Response response = world.api().send(request);
        if (response.wasRepeated()) {
            // an attempt that arrives late would look like yet another process
            world.site().settle();
            response = world.api().send(request);
        }
        cursor = response.orFail().path("cursor").asText();
        finish(Certainty.IMPOSSIBLE);
    }

    /** Its site is lost, and the other one aborts the running transaction. */
    public void abandon() {
        finish(Certainty.IMPOSSIBLE);
    }

    private void finish(Certainty isCommitted) {
        if (running != null) {
            running.end(isCommitted, world.calendar().millis());
            running = null;
        }
        // Kafka's producer ends an empty transaction by itself, so it does not learn that its id has expired
        if (kafka == null || hasRecords) {
            changesBefore = world.model().changes();
        }
        hasRecords = false;
    }

    public void send(Batch batch) {
        if (!batch.isAcceptable()) {
            batch.reject();
        } else if (kafka != null) {
            KafkaClients.awaitMetadata(world);
            try {
                KafkaClients.send(world, kafka, batch);
                hasRecords = true;
            } catch (KafkaException e) {
                giveUp(e, Certainty.IMPOSSIBLE);
            }
        } else {
            Response response = world.api().send(batch.request().withHeader("Jofka-Transaction", cursor()));
            if (continuesAfter(response)) {
                batch.note(response, 0);
            }
        }
    }

    /** Adds the position of a member to a running transaction of REST. */
    Response sendOffsets(String group, String member, String memberCursor) {
        return world.api()
                .send(Request.post(
                        "/transactions/" + id + "/offsets",
                        Map.of("cursor", cursor(), "group", group, "member", member, "memberCursor", memberCursor)));
    }

    /** Ends the running transaction, or an empty one of REST. Returns whether it is known to be committed. */
    public boolean end(boolean commits) {
        if (running == null && cursor == null) {
            return false;
        }
        if (kafka != null) {
            try {
                call(commits ? kafka::commitTransaction : kafka::abortTransaction);
            } catch (KafkaException e) {
                giveUp(e, commits ? Certainty.OPEN : Certainty.IMPOSSIBLE);
                return false;
            }
        } else {
            String path = "/transactions/" + id + (commits ? "/commit" : "/abort");
            if (!continuesAfter(world.api().send(Request.post(path, Map.of("cursor", cursor()))))) {
                return false;
            }
        }
        finish(commits ? Certainty.CERTAIN : Certainty.IMPOSSIBLE);
        return commits;
    }

    /** The requests with a cursor that have succeeded. */
    public List<Request> answered() {
        return answered;
    }

    private String cursor() {
        return Objects.requireNonNull(cursor);
    }

    private boolean continuesAfter(Response response) {
        if (response.isOk()) {
            cursor = response.json().path("cursor").asText();
            answered.add(response.request());
            return true;
        }
        // a move changes its topic too, and the balancer moves replicas at any time
        if (world.site().members().size() > 1 && response.problem().equals("transaction-abortable")) {
            world.model().noteChange();
        }
        giveUp(response, Certainty.IMPOSSIBLE);
        return false;
    }

    private void giveUp(Object failure, Certainty isCommitted) {
        Rule.ANSWER.check(world.model().changes() != changesBefore, () -> "a transaction has failed: " + failure);
        finish(isCommitted);
        takeOver();
    }

    @Override
    public void close() {
        if (kafka != null) {
            kafka.close(Duration.ZERO);
            kafka = null;
        }
    }
}
