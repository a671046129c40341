package io.jofka.cli;

import io.jofka.api.model.Finding;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkedTopic;
import io.jofka.api.model.NodePage;
import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Profile;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Saves the records that only the source of a link has, all of them or none. */
record LostRecords(Main main, LinkInfo link) {
    /** With these findings, the status does not have all lost offsets, or the source cannot serve them. */
    private static final Set<String> OBSTACLES =
            Set.of("source-unavailable", "source-without-leader", "source-open-transaction");

    /** @param from the URL of the source, or the name of a profile */
    void save(String from, Path directory) throws IOException {
        for (Finding finding : Objects.requireNonNullElse(link.findings(), List.<Finding>of())) {
            if (OBSTACLES.contains(finding.code())) {
                throw new StoppedException(ExitCode.REFUSED, "nothing was saved. " + finding.text(), null);
            }
        }
        Usage.rejectIf(
                Files.exists(directory),
                directory + " exists; choose a new directory, so that no older file is loaded again");
        List<LinkedTopic> lost = link.topics().stream()
                .filter(topic -> topic.sourceOnly() != null)
                .toList();
        if (lost.isEmpty()) {
            main.out().printMessage("The source has no records that the topics of this cluster lack.");
        } else {
            download(from, lost, directory);
            lost.forEach(topic -> main.out()
                    .printMessage("Saved " + directory.resolve(topic.name() + ".jsonl") + ". " + topic.detail()));
        }
        link.topics().stream()
                .filter(topic -> topic.sourceOnly() == null && topic.lag() != null && topic.lag() > 0)
                .forEach(topic -> main.out()
                        .printMessage(
                                "Not saved: " + topic.name() + ". " + Objects.requireNonNullElse(topic.detail(), "")));
    }

    private void download(String from, List<LinkedTopic> lost, Path directory) throws IOException {
        boolean isUrl = from.contains("://");
        ClientConfig config = new Connection(isUrl ? from : "", "", "", Optional.empty())
                .with(isUrl ? Profile.NONE : Profile.read(from));
        Path parent = Files.createDirectories(
                Objects.requireNonNull(directory.toAbsolutePath().getParent()));
        try (Nodes source = Main.nodes(config.timeout(main.timeout()))) {
            String id = source.call(HttpRequest.get("/api/v1/nodes?limit=1"))
                    .as(NodePage.class)
                    .clusterId();
            if (!id.equals(link.sourceClusterId())) {
                String message = "nothing was saved. " + from + " is cluster " + id + ", but the source is "
                        + link.sourceClusterId() + ".";
                throw new StoppedException(ExitCode.REFUSED, message, null);
            }
            Path partial = Files.createTempDirectory(parent, directory.getFileName() + ".partial-");
            for (LinkedTopic topic : lost) {
                String path = "/api/v1/topics/" + topic.name() + "/records/file?type=json&raw=true&records="
                        + topic.sourceOnly();
                try (InputStream records = source.open(HttpRequest.get(path))) {
                    Files.copy(records, partial.resolve(topic.name() + ".jsonl"));
                }
            }
            Files.move(partial, directory);
        }
    }
}
