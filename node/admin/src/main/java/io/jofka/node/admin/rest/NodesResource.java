package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.ConfigPage;
import io.jofka.api.model.ConfigPatch;
import io.jofka.api.model.Decommission;
import io.jofka.api.model.Endpoint;
import io.jofka.api.model.LogDirectory;
import io.jofka.api.model.Node;
import io.jofka.api.model.NodePage;
import io.jofka.api.model.RetentionEffect;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.controller.TopicAdmin.ConfigChange;
import io.jofka.node.controller.TopicAdmin.Resource;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigTable;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.resource.ConfigText;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.security.ModeChange;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Registered nodes and their dynamic configurations. */
@Singleton
@Path("/nodes")
@Produces(MediaType.APPLICATION_JSON)
public final class NodesResource {
    /** Stands in place of a node id for settings that apply to all nodes. */
    private static final String DEFAULT = "default";

    private final Platform platform;
    private final ClusterStartValues startValues;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    NodesResource(Platform platform, ClusterStartValues startValues) {
        this.startValues = startValues;
        this.platform = platform;
    }

    @GET
    public NodePage list(
            @QueryParam("limit") @DefaultValue("100") int limit, @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        ClusterImage image = platform.images().current();
        Map<Integer, Load> loads = loads(image);
        Paging.Slice<NodeImage> slice = paging.byNumber(image.nodes(), n -> (long) n.id());
        int leader = platform.metadata().quorum().status().quorum().leader();
        return new NodePage(
                slice.map(node -> view(node, loads.getOrDefault(node.id(), new Load(0, 0)))),
                slice.nextPageToken().orElse(null),
                slice.total(),
                image.clusterId(),
                leader < 0 ? null : leader);
    }

    @GET
    @Path("/{node}")
    public Node get(@PathParam("node") String id) {
        NodeImage before = find(platform.images().current(), id);
        Optional<List<ReplicaDescriptions.LogDirectory>> directories = before.fenced()
                ? Optional.empty()
                : platform.partitions().replicas().directories(before.id()).join();
        // Read the image again: the node may have been fenced while it did not answer, and others elected leaders.
        ClusterImage image = platform.images().current();
        NodeImage node = find(image, id);
        return view(node, loads(image).getOrDefault(node.id(), new Load(0, 0)), directories);
    }

    private static NodeImage find(ClusterImage image, String id) {
        int number = (int) Parameters.integer("node", id, 0, Integer.MAX_VALUE);
        return image.node(number)
                .orElseThrow(() -> new ProblemException(Fault.UNKNOWN_NODE, "Node " + number + " is not registered."));
    }

    /** Number of partitions that a node leads, and of replicas it holds. */
    private record Load(int leaders, int replicas) {
        Load plus(boolean leads) {
            return new Load(leaders + (leads ? 1 : 0), replicas + 1);
        }
    }

    private static Map<Integer, Load> loads(ClusterImage image) {
        Map<Integer, Load> loads = new HashMap<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                for (int node : partition.replicas()) {
                    Load before = loads.getOrDefault(node, new Load(0, 0));
                    loads.put(node, before.plus(partition.leader() == node));
                }
            }
        }
        return loads;
    }

    /** Built without a request to the node itself. */
    private Node view(NodeImage node, Load load) {
        boolean isThisNode = node.id() == platform.nodeId();
        return view(
                node,
                load,
                isThisNode ? Optional.of(platform.partitions().replicas().directories()) : Optional.empty());
    }

    private Node view(NodeImage node, Load load, Optional<List<ReplicaDescriptions.LogDirectory>> directories) {
        List<String> roles = new ArrayList<>();
        if (node.broker()) {
            roles.add("broker");
        }
        if (voters().contains(node.id())) {
            roles.add("controller");
        }
        List<Endpoint> endpoints = node.listeners().entrySet().stream()
                .map(e -> new Endpoint(
                        e.getKey(), e.getValue().host(), e.getValue().port()))
                .sorted(Comparator.comparing(Endpoint::listener))
                .toList();
        return new Node(
                node.id(),
                node.incarnation(),
                roles,
                node.fenced(),
                node.draining(),
                node.decommissioning(),
                node.rack(),
                endpoints,
                load.leaders(),
                load.replicas(),
                directories.map(NodesResource::view).orElse(null),
                node.id() == platform.nodeId() ? platform.version() : null);
    }

    private static List<LogDirectory> view(List<ReplicaDescriptions.LogDirectory> directories) {
        return directories.stream()
                .map(d -> new LogDirectory(
                        d.path().toString(),
                        d.online(),
                        d.offlineReason().isEmpty() ? null : d.offlineReason(),
                        d.totalBytes(),
                        d.usableBytes()))
                .toList();
    }

    @POST
    @Path("/{node}/drain")
    public Response drain(
            @PathParam("node") String id,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        return drain(id, true, dryRun, timeoutMs);
    }

    @POST
    @Path("/{node}/resume")
    public Response resume(
            @PathParam("node") String id,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        return drain(id, false, dryRun, timeoutMs);
    }

    private Response drain(String id, boolean draining, boolean dryRun, int timeoutMs) {
        int number = find(platform.images().current(), id).id();
        long index = changes.await(
                        platform.metadata().cluster().drain(number, draining, dryRun, timeoutMs), timeoutMs, "")
                .index();
        ClusterImage image = platform.images().current();
        Response.ResponseBuilder response =
                Response.ok(view(find(image, id), loads(image).getOrDefault(number, new Load(0, 0))));
        return dryRun
                ? response.build()
                : response.header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                        .build();
    }

    @POST
    @Path("/{node}/decommission")
    public Response decommission(
            @PathParam("node") String id,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        int number = find(platform.images().current(), id).id();
        long index = changes.await(platform.metadata().cluster().decommission(number, dryRun, timeoutMs), timeoutMs, "")
                .index();
        Decommission progress = Decommissions.of(platform.images().current(), number, voters(), dryRun);
        return dryRun
                ? Response.ok(progress).build()
                : Response.status(Response.Status.ACCEPTED)
                        .header(HttpHeaders.LOCATION, "/api/v1/nodes/" + number + "/decommission")
                        .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                        .entity(progress)
                        .build();
    }

    @GET
    @Path("/{node}/decommission")
    public Decommission decommissioning(@PathParam("node") String id) {
        ClusterImage image = platform.images().current();
        NodeImage node = find(image, id);
        if (!node.decommissioning()) {
            throw new ProblemException(Fault.NOT_FOUND, "Node " + node.id() + " is not being decommissioned.");
        }
        return Decommissions.of(image, node.id(), voters(), false);
    }

    private List<Integer> voters() {
        return platform.metadata().quorum().controllers().voters();
    }

    @GET
    @Path("/{node}/configs")
    public ConfigPage configs(@PathParam("node") String id) {
        String name = resource(id);
        EffectiveConfigs configs = configsOf(name)
                .orElseThrow(() -> new ProblemException(
                        Fault.NODE_SILENT,
                        "Node " + name + " does not answer, and only it knows the settings of its start."));
        return page(name, configs.node(platform.images().current(), name));
    }

    @PATCH
    @Path("/{node}/configs")
    @Consumes({MediaType.APPLICATION_JSON, TopicsResource.MERGE_PATCH})
    public Response update(
            @PathParam("node") String id,
            ConfigPatch patch,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        String name = resource(id);
        if (patch.configs().isEmpty()) {
            return Response.ok(dryRun ? page(name).withEffect(RetentionEffect.NONE) : page(name))
                    .build();
        }
        if (!ModeChange.isAllowed(
                CallerAccess.current().isSuperUser(), patch.configs().keySet())) {
            throw new ProblemException(Fault.FORBIDDEN, ModeChange.REJECTION + ".");
        }
        // the controller also accepts unknown keys, as Kafka clients expect
        for (String key : ConfigText.values(patch.configs()).keySet()) {
            if (NodeConfigKeys.table().key(key).isEmpty()) {
                throw new ProblemException(Problem.of(Fault.INVALID_CONFIG, ConfigTable.unknown(key))
                        .at("/configs/" + key));
            }
        }
        ConfigChange change = new ConfigChange(Resource.NODE, name, ConfigText.ops(patch.configs()), Optional.empty());
        long index = changes.await(
                        platform.metadata().topics().alterConfigs(List.of(change), dryRun, timeoutMs), timeoutMs, "")
                .index();
        return dryRun
                ? Response.ok(page(name).withEffect(RetentionPreview.ofNode(platform, name, patch.configs())))
                        .build()
                : Response.ok(page(name))
                        .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                        .build();
    }

    /** The resource name under which the settings are stored: the id of a registered node, or empty for all nodes. */
    private String resource(String id) {
        if (id.equals(DEFAULT)) {
            return "";
        }
        return Integer.toString(find(platform.images().current(), id).id());
    }

    private Optional<EffectiveConfigs> configsOf(String name) {
        return startValues.of(name.isEmpty() ? platform.nodeId() : Integer.parseInt(name));
    }

    /** The response to a change. For a node that does not answer, it has only the values that the metadata sets. */
    private ConfigPage page(String name) {
        ClusterImage image = platform.images().current();
        return page(
                name,
                configsOf(name)
                        .map(configs -> configs.node(image, name))
                        .orElseGet(() -> platform.metadata().configs().node(image, name).stream()
                                .filter(config -> config.source() != EffectiveConfig.Source.DEFAULT)
                                .toList()));
    }

    private static ConfigPage page(String name, List<EffectiveConfig> configs) {
        EffectiveConfig.Source own = name.isEmpty() ? EffectiveConfig.Source.CLUSTER : EffectiveConfig.Source.NODE;
        List<ConfigEntry> entries = TopicViews.configs(configs, own);
        @Nullable String onePage = null;
        return new ConfigPage(entries, onePage, entries.size(), null);
    }
}
