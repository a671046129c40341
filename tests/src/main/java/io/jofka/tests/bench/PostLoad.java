package io.jofka.tests.bench;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Posts JSON records of 100 bytes with wrk. Each call adds the figures of one round, and returns its rate. */
final class PostLoad {
    static final int CONNECTIONS = 32;
    static final Body ONE_RECORD = new Body(1, "application/json");

    private final Figures figures;
    private final Path scratch;

    record Target(String name, URI url, long pid) {}

    record Body(int records, String type) {}

    PostLoad(Figures figures, Path scratch) {
        this.figures = figures;
        this.scratch = scratch;
    }

    double post(Target target, String config, int seconds) {
        return post(target, config, seconds, CONNECTIONS, ONE_RECORD);
    }

    double post(Target target, String config, int seconds, int connections, Body body) {
        Path file = Payloads.jsonBody(scratch, 100, body.records());
        Bench.sync();
        ProcessCounters before = ProcessCounters.of(List.of(target.pid()));
        Map<String, Double> seen = new RestLoad(figures, scratch, seconds)
                .wrk(target.url(), connections, Map.of("BODY", file.toString(), "TYPE", body.type()), "post.lua");
        ProcessCounters after = ProcessCounters.of(List.of(target.pid()));
        if (seen.getOrDefault("errors", 0.0) > 0) {
            throw new IllegalStateException(target.name() + " has rejected posts");
        }
        double rate = Objects.requireNonNull(seen.get("requests_per_s"));
        double posts = Objects.requireNonNull(seen.get("requests"));
        figures.add(target.name(), "rate", config, rate, "posts/s");
        figures.add(target.name(), "cpu", config, (after.cpuSeconds() - before.cpuSeconds()) * 1e6 / posts, "us/post");
        figures.add(target.name(), "p99", config, Objects.requireNonNull(seen.get("p99_ms")), "ms");
        after.report(before, figures, target.name(), config, posts, "post");
        return rate;
    }
}
