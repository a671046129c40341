package io.jofka.tests.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;

/** A cluster of one node that can be the source or the target of links. */
final class LinkedNode implements AutoCloseable {
    final TestNode node;
    final Site site;
    private final Path directory;

    LinkedNode(String name, Path scratch) throws IOException {
        directory = scratch.resolve(name + "-links");
        node = TestNode.start(NodeOptions.fresh(name)
                .withProperty("jofka.links.dir", directory.toString())
                .withProperty("jofka.links.sync-interval", "200ms")
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(scratch.resolve(name + "-store")))
                .withProperty("jofka.tier.interval", "1s")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.queues.partitions", "1"));
        site = new Site(node.kafka(), Map.of());
    }

    Path connection(String link) {
        return directory.resolve(link + ".properties");
    }

    void connect(String link, Site source) throws IOException {
        source.saveConnection(directory, link);
    }

    EmbeddedCli.Outcome cli(String line) {
        return new EmbeddedCli(node.rest(), directory).run(line);
    }

    /** The entry of a topic in the status of a link. */
    JsonNode status(String link, String topic) {
        return node.api()
                .get("/links/" + link)
                .orFail()
                .json()
                .path("topics")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(topic))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    void await(String link, String topic, String what, Predicate<JsonNode> condition) {
        Await.until(
                Site.DEADLINE,
                () -> topic + " " + what + ": "
                        + node.api().get("/links/" + link).text(),
                () -> condition.test(status(link, topic)));
    }

    void awaitState(String link, String topic, String state) {
        await(link, topic, "is " + state, one -> one.path("state").asText().equals(state));
    }

    void awaitCopied(String link, String topic) {
        await(
                link,
                topic,
                "has no lag",
                one -> one.path("state").asText().equals("following")
                        && one.path("lag").asLong(-1) == 0);
    }

    @Override
    public void close() {
        site.close();
        node.close();
    }
}
