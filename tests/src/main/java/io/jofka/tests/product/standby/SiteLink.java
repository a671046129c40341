package io.jofka.tests.product.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.jofka.tests.product.clients.BackgroundLoad;
import io.jofka.tests.product.clients.MovingApplication;
import io.jofka.tests.product.clients.NumberedProducers;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The link with which the other site follows the active one, and its operator. It ends when the clients switch sites. The operator
 * repairs a difference only if the status names it.
 */
public final class SiteLink {
    /** A topic that stays a copy until the sites switch. */
    private static final String ANCHOR = NumberedProducers.TOPIC;

    /** The topics that a link must copy. */
    static final List<String> NAMES = Stream.concat(
                    "abcdefghijklmnopqrstuvwxyz".chars().mapToObj(Character::toString),
                    Stream.of(ANCHOR, TypedProducers.TOPIC, MovingApplication.INPUT, MovingApplication.RESULTS))
            .toList();

    /** Topics that exist only during one action begin with this. */
    public static final String PASSING = "passing-";

    private final World world;
    private final Site source;
    private final Site target;
    private final Comparison comparison;
    private final boolean isStandby;
    private final boolean adopts;
    private final Set<String> promoted = new HashSet<>();

    /** The topics whose copies had caught up last. */
    private List<TopicFacts> copied = List.of();

    private final Map<String, List<Long>> copiedEnds = new HashMap<>();
    private boolean isPaused;

    private SiteLink(World world, boolean isStandby, boolean adopts) {
        this.world = world;
        this.isStandby = isStandby;
        this.adopts = adopts;
        source = world.site();
        target = world.other();
        comparison = new Comparison(new SiteView(source), new SiteView(target));
    }

    public static Optional<SiteLink> of(World world) {
        return world.existingClient(SiteLink.class, "");
    }

    /** Creates the link, with the arguments of the action {@code link}. After a switch, this is the way back. */
    public static void create(World world, Step step) {
        var _ = NumberedProducers.of(world);
        world.sites().forEach(Site::settle);
        Optional<FormerSite> former = FormerSite.of(world);
        boolean discards = former.isPresent() && step.is("back", "discard");
        former.ifPresent(site -> site.prepare(discards));
        Map<String, Object> spec = new HashMap<>(
                Map.of("name", world.site().name(), "registry", true, "acls", true, "adopt", former.isPresent()));
        spec.put(
                "topics",
                Stream.concat(NAMES.stream(), Stream.of(PASSING + "*")).toList());
        if (step.is("topics", "all")) {
            spec.put("topics", List.of("*"));
            spec.put("exclude", List.of(BackgroundLoad.TOPIC, "cron", "copy-*", Site.LOCAL + "*"));
        }
        if (step.is("purpose", "standby")) {
            spec.put("purpose", "standby");
        }
        if (discards) {
            spec.put("discard", true);
        }
        SiteLink link = world.client(
                SiteLink.class, "", () -> new SiteLink(world, step.is("purpose", "standby"), former.isPresent()));
        var _ = link.insist(Request.post("/links", spec), "exists already");
    }

    /** A link rejects a request if its source is slow, so it is repeated until it succeeds, or an earlier attempt has. */
    private JsonNode insist(Request request, String done) {
        List<Response> responses = new ArrayList<>();
        target.repeatUntil(() -> String.valueOf(responses.getLast()), () -> {
            Response response = target.api().change(request);
            responses.add(response);
            response.expect(response.isOk(), "precondition-failed");
            return response.isOk()
                    || (response.wasRepeated() && response.json().toString().contains(done));
        });
        return responses.getLast().json();
    }

    private String path() {
        return "/links/" + source.name();
    }

    public JsonNode status() {
        return target.api().get(path());
    }

    /** The entry of a topic in a status or a promotion; a missing node if there is none. */
    public static JsonNode topic(JsonNode response, String name) {
        return response.path("topics")
                .valueStream()
                .filter(topic -> topic.path("name").asText().equals(name))
                .findAny()
                .orElse(MissingNode.getInstance());
    }

    public Site target() {
        return target;
    }

    public boolean hasPromoted() {
        return !promoted.isEmpty();
    }

    public boolean adopts() {
        return adopts;
    }

    /** Whether it may keep changes of ACLs and schemas from the other site, if it says so. */
    public boolean mayHoldBack() {
        return !isStandby && hasPromoted();
    }

    public boolean isStandby() {
        return isStandby;
    }

    public void pause(boolean pauses) {
        if (pauses != isPaused) {
            target.api().change(Request.patch(path(), Map.of("paused", pauses))).orFail();
            isPaused = pauses;
        }
    }

    /** @param spec the body of the request */
    public JsonNode promote(Map<String, Object> spec) {
        JsonNode promotion = insist(Request.post(path() + "/promote?waitMs=10000", spec), "promoted already");
        if (!spec.containsKey("rehearsal") && !spec.containsKey("groups")) {
            // a passing topic is deleted at once, and then no longer counts as promoted
            promotion.path("topics").findValuesAsText("name").stream()
                    .filter(name -> !name.startsWith(PASSING))
                    .forEach(promoted::add);
        }
        return promotion;
    }

    /** The dry run of a failover. */
    JsonNode planFailover() {
        return target.api()
                .send(Request.post(path() + "/promote?dryRun=true", Map.of("acceptLoss", true)))
                .orFail();
    }

    public void reset(String topic) {
        var _ = insist(Request.post(path() + "/reset", Map.of("topics", List.of(topic))), "is not a copy");
    }

    /** Waits until the status has one of these states for a topic. The empty one means that it is not listed. */
    public void awaitState(String name, String states) {
        target.eventually(
                Rule.COPIED,
                () -> name + " does not become " + states + ": " + status(),
                () -> topic(status(), name).path("state").asText().matches(states));
    }

    /** The same for the last round of the link, which can have an older view of the source than the status. */
    public void awaitStateOfRound(String name, String states) {
        Supplier<JsonNode> stored = () -> target.api().get("/links").at("/items/0");
        target.eventually(
                Rule.COPIED,
                () -> name + " does not become " + states + ": " + stored.get(),
                () -> topic(stored.get(), name).path("state").asText().matches(states));
    }

    /** Heals both sites, and checks that all copies, offsets, ACLs and schemas come to equal those of the source. */
    public void catchUp() {
        world.sites().forEach(Site::settle);
        pause(false);
        world.model().topics().forEach(topic -> RestReads.awaitEndedTransactions(world, topic));
        await(() -> {
            JsonNode status = status();
            Set<String> topics = new TreeSet<>(comparison.source().topics().keySet());
            topics.removeAll(promoted);
            return repairTopics(status, topics)
                    .or(() -> ofRecordsAndOffsets(topics))
                    .or(() -> ofRights(status))
                    .or(() -> repairSchemas(status))
                    .or(() -> Optional.of("the link has the errors " + findings(status, "error"))
                            .filter(_ -> !findings(status, "error").isEmpty()));
        });
        copied = world.model().topics();
        copied.forEach(topic -> copiedEnds.put(topic.name(), comparison.copy().offsets(topic.name(), "latest")));
        world.at(
                target, () -> copied.forEach(topic -> topic.checkComplete(RestReads.all(world, topic, ""), _ -> true)));
    }

    /** The ends of the partitions of a copy when it had caught up last. */
    List<Long> copiedEnds(String topic) {
        return Objects.requireNonNull(copiedEnds.get(topic));
    }

    /** Promotes all copies as planned, and checks that the other site then has all that its source has. */
    public void promoteAll() {
        Set<String> topics = new TreeSet<>(comparison.source().topics().keySet());
        topics.removeAll(promoted);
        boolean wasHeldBack = mayHoldBack();
        var _ = promote(Map.of());
        await(() -> ofRecordsAndOffsets(topics).or(() -> wasHeldBack ? Optional.empty() : comparison.ofRights()));
    }

    private void await(Supplier<Optional<String>> difference) {
        List<String> found = new ArrayList<>();
        target.eventually(
                Rule.COPIED,
                () -> found.getLast() + "; the status is " + status(),
                () -> difference.get().map(found::add).isEmpty());
    }

    /** Resets or deletes a topic that the status shows as stopped, or that is left from the time in which this site was active. */
    private Optional<String> repairTopics(JsonNode status, Set<String> atSource) {
        Set<String> names = new TreeSet<>(comparison.copy().topics().keySet());
        names.addAll(atSource);
        names.removeAll(promoted);
        for (String name : names) {
            String state = topic(status, name).path("state").asText();
            // a link creates a topic before it marks it as a copy, and after a promotion it takes no topic that exists
            boolean mayBeNewCopy = state.equals("skipped")
                    && hasPromoted()
                    && comparison.copy().offsets(name, "latest").stream().allMatch(end -> end == 0);
            Rule.COPIED.check(
                    adopts || mayBeNewCopy || !state.matches("diverged|skipped"),
                    () -> "without a reason, the status is " + status);
            boolean isStopped = state.matches("diverged|source-gone|stale");
            Request reset = Request.post(path() + "/reset", Map.of("topics", List.of(name)));
            // a reset is rejected if the source lacks the topic, or groups of this site have offsets in it
            if (isStopped
                    ? !target.api().change(reset).isOk()
                    : (state.equals("skipped") || (adopts && state.isEmpty() && !atSource.contains(name)))) {
                PlainTopics.delete(target, name);
            }
            if (!state.equals("following") || !atSource.contains(name)) {
                return Optional.of("the topic " + name + " is not following its source");
            }
        }
        return Optional.empty();
    }

    private Optional<String> ofRecordsAndOffsets(Set<String> topics) {
        boolean isAhead = world.clients(MovingApplication.class).stream().anyMatch(MovingApplication::isAhead);
        Stream<String> groups =
                isAhead ? Stream.of("early", "late") : Stream.of("early", "late", MovingApplication.GROUP);
        return Stream.concat(
                        topics.stream().map(comparison::ofLogs),
                        groups.map(group -> comparison.ofOffsets(group, topics)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> ofRights(JsonNode status) {
        return comparison
                .ofRights()
                .filter(_ ->
                        !(mayHoldBack() && findings(status, "note").toString().contains("User:" + Site.USER)));
    }

    /** Deletes a subject that an error names, so that it is copied again. */
    private Optional<String> repairSchemas(JsonNode status) {
        for (String subject : SiteView.SUBJECTS) {
            Optional<String> missing = comparison.ofIds(subject);
            if (missing.isPresent()) {
                return missing;
            }
            if (names(findings(status, "error"), subject)) {
                Stream.of("//subjects/%s", "//subjects/%s?permanent=true", "//config/%s")
                        .forEach(path -> target.api().change(Request.delete(path.formatted(subject))));
                passSchemaScan(world);
                return Optional.of("the link has an error about " + subject);
            }
            boolean isExcused = (mayHoldBack() || adopts) && names(findings(status, "note"), subject);
            Optional<String> difference = isExcused ? Optional.empty() : comparison.ofSubject(subject);
            if (difference.isPresent()) {
                return difference;
            }
        }
        return Optional.empty();
    }

    private static List<JsonNode> findings(JsonNode status, String severity) {
        return status.required("findings")
                .valueStream()
                .filter(one -> one.path("severity").asText().equals(severity))
                .toList();
    }

    private static boolean names(List<JsonNode> findings, String subject) {
        return Pattern.compile("\\b" + subject + "\\b")
                .matcher(findings.toString())
                .find();
    }

    /** Lets the minute pass within which a link notices any change of a subject. */
    public static void passSchemaScan(World world) {
        world.calendar().advance(Duration.ofMinutes(2));
        world.model().noteChange();
    }

    /** Checks a copy without waiting for it, unless its topic was made again since the link has caught up. */
    public void checkPrefix(TopicFacts topic) {
        if (copied.contains(topic)) {
            List<RecordFacts> read = new ArrayList<>();
            world.at(
                    target,
                    () -> RestReads.pages(
                            world,
                            "/topics/" + topic.name() + "/records?maxRecords=1000",
                            Optional.empty(),
                            page -> page.path("records")
                                    .forEach(record -> read.add(topic.observe(RestReads.seen(record))))));
            topic.checkPrefix(read);
        }
    }
}
