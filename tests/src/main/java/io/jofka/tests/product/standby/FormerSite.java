package io.jofka.tests.product.standby;

import io.jofka.tests.product.clients.BackgroundLoad;
import io.jofka.tests.product.clients.MovingApplication;
import io.jofka.tests.product.clients.NumberedProducers;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The site that the clients have left last, with what a failover has left there. */
public final class FormerSite {
    /**
     * @param facts which go on at the other site
     * @param saved the topic as it stays at this one
     * @param ends of the partitions of the copy, when that was promoted
     */
    private record Left(TopicFacts facts, TopicFacts saved, List<Long> ends) {
        List<RecordFacts> lost() {
            return saved.required().stream()
                    .filter(record -> record.offset() >= ends.get(record.partition()))
                    .toList();
        }
    }

    private final World world;
    private final Site site;
    private final List<Left> topics = new ArrayList<>();
    private final boolean wasLost;

    private FormerSite(World world, SiteLink link, boolean wasLost) {
        this.world = world;
        this.wasLost = wasLost;
        site = world.site();
        SiteView next = new SiteView(world.other());
        for (TopicFacts topic : world.model().topics()) {
            List<Long> ends = wasLost
                    ? next.endsOfRecords(topic.name(), link.copiedEnds(topic.name()))
                    : next.offsets(topic.name(), "latest");
            topics.add(new Left(topic, topic.copy(topic.name()), ends));
            IntStream.range(0, wasLost ? ends.size() : 0)
                    .forEach(partition -> topic.loseFrom(partition, ends.get(partition)));
        }
    }

    public static Optional<FormerSite> of(World world) {
        return world.existingClient(FormerSite.class, "");
    }

    /** Moves the clients to the other site, where the link has promoted all topics. */
    public static void leave(World world, SiteLink link, boolean isLost, boolean mayLackRights) {
        FormerSite former = new FormerSite(world, link, isLost);
        world.clients(TransactionOwner.class).forEach(TransactionOwner::abandon);
        world.switchSites(Set.of(
                RestMember.class,
                TypedProducers.class,
                BackgroundLoad.class,
                NumberedProducers.class,
                MovingApplication.class));
        world.model().switchSites();
        var _ = world.client(FormerSite.class, "", () -> former);
        world.clients(TypedProducers.class).forEach(TypedProducers::switchSites);
        world.clients(MovingApplication.class).forEach(application -> application.moveTo(world.site()));
        if (mayLackRights) {
            world.model().rights().clear();
            world.model().rights().addAll(new SiteView(world.site()).rights());
        }
    }

    /** Waits until the link of the active site has compared all subjects. It copies the second new one only after a whole scan. */
    public void awaitSchemaScan() {
        for (int i = 0; i < 2; i++) {
            String name = "scan" + world.nextId();
            String path = "//subjects/" + name + "/versions";
            String schema = "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[]}";
            site.api().change(Request.post(path, Map.of("schema", schema))).orFail();
            world.site()
                    .eventually(
                            Rule.COPIED,
                            () -> "the link does not copy the subject " + name,
                            () -> world.api().send(Request.get(path)).isOk());
        }
    }

    /** Does what the manual asks for before this site follows the active one. */
    void prepare(boolean discards) {
        if (wasLost) {
            // otherwise, the transactions of the clients that have left would stay open for a quarter of an hour
            Stream.of("t1", "t2")
                    .forEach(id -> site.api()
                            .change(Request.put("/transactions/" + id, Map.of()))
                            .orFail());
        }
        if (discards) {
            topics.forEach(this::checkSaved);
        } else {
            deleteLink(world.site(), site);
        }
        // while this site has the link that once made it active, it discards nothing
        deleteLink(site, world.site());
        topics.stream()
                .filter(left -> !canBeAdopted(left))
                .forEach(left -> PlainTopics.delete(site, left.facts().name()));
    }

    private static void deleteLink(Site at, Site source) {
        Response response = at.api().change(Request.delete("/links/" + source.name()));
        Rule.ANSWER.check(response.isOk() || response.status() == 404, response::toString);
    }

    /** The status names the records that only this site has, so that they can be saved. */
    private void checkSaved(Left left) {
        String name = left.facts().name();
        if (left.lost().isEmpty() || !world.model().topics().contains(left.facts())) {
            return;
        }
        List<String> ranges = new ArrayList<>();
        site.eventually(
                Rule.COPIED,
                () -> "the offsets " + ranges.getLast() + " of " + name + " lack some of " + left.lost(),
                () -> {
                    ranges.add(SiteLink.topic(world.api().get("/links/" + site.name()), name)
                            .path("sourceOnly")
                            .asText());
                    String file = ranges.getLast().isEmpty()
                            ? ""
                            : site.api()
                                    .get("/topics/" + name + "/records/file?columns=_partition,_offset&records="
                                            + ranges.getLast())
                                    .asText();
                    return left.lost().stream()
                            .allMatch(record ->
                                    file.lines().anyMatch((record.partition() + "," + record.offset())::equals));
                });
    }

    /** A link cannot compare a batch that cleanup has removed, and leaves the tiering of a topic as it is. */
    private boolean canBeAdopted(Left left) {
        Optional<TopicFacts> now = world.model().topic(left.facts().name());
        boolean isCleaned = left.saved().isBeingCleaned()
                || now.filter(TopicFacts::isBeingCleaned).isPresent();
        boolean continues = !wasLost
                && now.equals(Optional.of(left.facts()))
                && left.facts().cleanup().equals(left.saved().cleanup());
        return !left.saved().cleanup().isTiered() && (continues || !isCleaned);
    }
}
