package io.jofka.tests.product.site;

import io.jofka.tests.harness.NodeOptions;
import java.nio.file.Path;

/** The settings of the nodes in plans. Whatever follows the calendar is checked often, so that a jump has its effect soon. */
final class SiteSettings {
    private static final String SETTINGS = """
        auto.create.topics.enable=false
        jofka.backup.interval=5m
        jofka.balance.max-disk-percent=100
        jofka.balance.mode=auto
        jofka.balance.settle-time=300ms
        jofka.controller.balance-interval=2s
        jofka.groups.expiry-interval=300ms
        jofka.groups.partitions=2
        jofka.links.sync-interval=200ms
        jofka.log.checkpoint-interval=1s
        jofka.log.compaction-interval=100ms
        jofka.log.journal-size=4MiB
        jofka.log.retention-interval=100ms
        jofka.push.allow=http://127.0.0.1:*/hooks
        jofka.push.networks=127.0.0.1/32
        jofka.queues.partitions=2
        jofka.replica.lag-max=2s
        jofka.security.mode=enforce
        jofka.security.super-users=User:admin
        jofka.tier.delete-delay=1s
        jofka.tier.interval=100ms
        """;

    private SiteSettings() {}

    static NodeOptions apply(NodeOptions options, Path users, String durability) {
        NodeOptions all = options.withProperty("jofka.security.bootstrap-file", users.toString())
                .withProperty("jofka.links.dir", users.resolveSibling("links").toString())
                .withProperty("log.durability", durability);
        for (String line : SETTINGS.lines().toList()) {
            String[] pair = line.split("=", 2);
            all = all.withProperty(pair[0], pair[1]);
        }
        return all;
    }
}
