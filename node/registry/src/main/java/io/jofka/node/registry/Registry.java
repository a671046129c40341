package io.jofka.node.registry;

import com.google.common.base.Suppliers;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.registry.catalog.BatchCommitter;
import io.jofka.node.registry.catalog.CommandForwarding;
import io.jofka.node.registry.catalog.ImageCatalog;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.catalog.SchemaCatalog;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.rest.CallerSchemas;
import io.jofka.node.registry.rest.RegistrationRights;
import io.jofka.node.registry.rest.RegistryService;
import io.jofka.node.registry.rest.SchemaImports;
import io.jofka.node.registry.typed.TypedTopics;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import io.micrometer.core.instrument.Gauge;
import java.util.List;
import java.util.function.Supplier;

/** The schema registry and typed topics. Its parts are built on first use, so a node without schemas starts no slower. */
public final class Registry implements NodeFeature {
    private static final String MAX_BYTES = "jofka.registry.max-bytes";
    private static final String PROTECT = "jofka.registry.protect-typed-topics";

    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.size(
                            MAX_BYTES,
                            "64MiB",
                            1 << 10,
                            1 << 30,
                            "Maximum size of the schema registry, which every node keeps in its heap. The value of the active controller applies."),
                    Setting.flag(
                            PROTECT,
                            false,
                            "Whether a new version for a typed topic needs the right `alter-configs` as well as `write`. Set it on all nodes; `up --secure` does so for a new cluster.")),
            List.of(),
            Registry::new);

    private final Services services;

    /** What other parts of the node use. */
    public record Services(SchemaCatalog catalog, CallerSchemas schemas, SchemaImports imports) {}

    private Registry(FeatureContext node) {
        services = serve(
                node.platform(),
                node.extensions(),
                node.settings().number(MAX_BYTES),
                node.settings().flag(PROTECT));
        TypedTopics.install(node, services.catalog());
    }

    public CallerSchemas schemas() {
        return services.schemas();
    }

    public SchemaImports imports() {
        return services.imports();
    }

    /** Registers the registry's operations. */
    public static Services serve(Platform platform, Extensions extensions, long maxBytes, boolean protectsTypedTopics) {
        RegistryReads reads = new RegistryReads(platform.images(), platform.clock());
        Supplier<SchemaParsing> parsing = Suppliers.memoize(
                () -> new SchemaParsing(platform.node().memory().account(MemoryBudget.Part.SCHEMA_CACHE)));
        Supplier<BatchCommitter> committer = Suppliers.memoize(() -> new BatchCommitter(
                reads,
                platform.metadata().tables(),
                maxBytes,
                work -> Thread.ofVirtual().name("jofka-registry").start(work)));
        Supplier<RegistryChanges> changes = Suppliers.memoize(
                () -> new RegistryChanges(reads, parsing.get(), new CommandForwarding(platform, committer.get())));
        RegistrationRights rights = new RegistrationRights(subject -> protectsTypedTopics
                && TypedTopics.isUsedByTypedTopic(
                        platform.images().current(), subject.replaceFirst("\\.lost-\\d+$", "")));
        SchemaImports imports = new SchemaImports(reads, changes, maxBytes);
        Supplier<RegistryService> service = Suppliers.memoize(
                () -> new RegistryService(platform.data(), reads, parsing.get(), changes.get(), rights, imports));
        CommandForwarding.serve(platform.net(), committer);
        for (String root : CompatibleApi.REGISTRY.roots()) {
            extensions.service(
                    root,
                    rules -> rules.any((request, response) -> service.get().serve(request, response)));
        }
        Gauge.builder("jofka.registry.schemas", () -> reads.state().schemaCount())
                .description("Schemas in the registry")
                .register(platform.node().metrics());
        Gauge.builder("jofka.registry.bytes", () -> reads.state().table().bytes())
                .description("Size of the registry, which " + MAX_BYTES + " limits")
                .register(platform.node().metrics());
        return new Services(
                new ImageCatalog(reads, parsing), new CallerSchemas(reads, parsing, changes, rights), imports);
    }
}
