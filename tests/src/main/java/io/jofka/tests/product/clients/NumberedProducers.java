package io.jofka.tests.product.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Producers with ids and sequence numbers, which write to one partition of a topic of their own at whichever site is active. */
public final class NumberedProducers {
public static final String TOPIC = "numbered";

private static final class Producer {
final long id;
final Site origin;
int sequence;

Producer(long id, Site origin) {
this.id = id;
this.origin = origin;
}
}

private final World world;
private final TopicFacts topic;
private final List<Producer> producers = new ArrayList<>();
private final Map<Long, Site> origins = new HashMap<>();

private NumberedProducers(World world) {
this.world = world;
topic = PlainTopics.create(world, TOPIC, 1);
}

public static NumberedProducers of(World world) {
return world.client(NumberedProducers.class, "", () -> new NumberedProducers(world));
}

/** The oldest producer goes on, wherever it has got its id, or a new one starts. */
public void send(boolean isNew, int batches) {
if (isNew || producers.isEmpty()) {
long id = world.api().send(Request.post("/producers")).orFail().path("producerId").asLong();
producers.add(new Producer(id, world.site()));
}
Producer producer = isNew ? producers.getLast() : producers.getFirst();
int sent = 0;
while (sent < batches && send(producer)) {
sent++;
}
check();
Site origin = origins.computeIfAbsent(producer.id, _ -> producer.origin);
Rule.PRODUCER_IDS.check(origin.equals(producer.origin), () -> "both sites have given out " + producer.id);
}

/** Only a producer of the other site, or one that may have expired, may get an error. That ends it. */
private boolean send(Producer producer) {
Batch batch = PlainTopics.batch(world, topic, 0);
Response response = world.api().send(PlainTopics.request(batch)
.withHeader("Producer-Id", Long.toString(producer.id))
.withHeader("Producer-Epoch", "0")
.withHeader("Producer-Seq", Integer.toString(producer.sequence)));
if (!response.isOk()) {
response.expect(producer.sequence == 0, "sequence-gap|unknown-producer-id");
producers.remove(producer);
}
batch.note(response, 0);
producer.sequence++;
return response.isOk();
}

public void check() {
topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
}
}
