package io.jofka.node.admin.kafka;

import static io.jofka.node.access.AclOperation.ALTER;
import static io.jofka.node.access.AclOperation.DESCRIBE;
import static io.jofka.node.access.ResourceType.CLUSTER;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclFilter.NameMatch;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.WireCode;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.AdminHandling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** DescribeAcls, CreateAcls and DeleteAcls (KIP-140, KIP-290). */
record AclHandlers(AccessAdmin admin, MetadataImages images, KafkaLimits limits) {
    /** Kafka's code for a field that matches everything. */
    private static final byte ANY = 1;

    private static final String UNKNOWN =
            "The request has a resource type, pattern type, operation or permission that" + " does not exist.";

    static List<ServedApi<?>> of(AccessAdmin admin, MetadataImages images, KafkaLimits limits) {
        AclHandlers acls = new AclHandlers(admin, images, limits);
        return List.of(
                new ServedApi<DescribeAclsRequestData>(
                        ApiKeys.DESCRIBE_ACLS,
                        needs(CLUSTER, DESCRIBE),
                        DescribeAclsRequestData::new,
                        acls::describe,
                        ""),
                new ServedApi<CreateAclsRequestData>(
                        ApiKeys.CREATE_ACLS,
                        needs(CLUSTER, ALTER),
                        CreateAclsRequestData::new,
                        acls::create,
                        "hosts must be IP addresses or *"),
                new ServedApi<DeleteAclsRequestData>(
                        ApiKeys.DELETE_ACLS, needs(CLUSTER, ALTER), DeleteAclsRequestData::new, acls::delete, ""));
    }

    /** A filter as Kafka's requests have it; empty if a code is unknown. */
    private record Codes(
            byte resourceType,
            @Nullable String resourceName,
            byte patternType,
            @Nullable String principal,
            @Nullable String host,
            byte operation,
            byte permission) {
        Optional<AclFilter> filter() {
            Optional<NameMatch> match = WireCode.find(NameMatch.class, patternType);
            ResourceType type = WireCode.find(ResourceType.class, resourceType).orElse(null);
            AclOperation named = WireCode.find(AclOperation.class, operation).orElse(null);
            Permission permitted = WireCode.find(Permission.class, permission).orElse(null);
            boolean known = match.isPresent()
                    && (type != null || resourceType == ANY)
                    && (named != null || operation == ANY)
                    && (permitted != null || permission == ANY);
            return known
                    ? Optional.of(new AclFilter(type, resourceName, match.get(), principal, host, named, permitted))
                    : Optional.empty();
        }
    }

    private HandlerReply describe(DescribeAclsRequestData request, RequestContext call) {
        Optional<AclFilter> filter = new Codes(
                        request.resourceTypeFilter(),
                        request.resourceNameFilter(),
                        request.patternTypeFilter(),
                        request.principalFilter(),
                        request.hostFilter(),
                        request.operation(),
                        request.permissionType())
                .filter();
        if (filter.isEmpty()) {
            // no ACL has a type or an operation that only newer clients know
            return new HandlerReply.Now(new DescribeAclsResponseData());
        }
        record Pattern(Resource resource, PatternType type) {}
        Map<Pattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (AclRule acl : images.current().access().acls().find(filter.get())) {
            resources
                    .computeIfAbsent(
                            new Pattern(acl.resource(), acl.pattern()),
                            _ -> new DescribeAclsResource()
                                    .setResourceType(acl.resource().type().code())
                                    .setResourceName(acl.resource().name())
                                    .setPatternType(acl.pattern().code()))
                    .acls()
                    .add(new AclDescription()
                            .setPrincipal(acl.principal())
                            .setHost(acl.host())
                            .setOperation(acl.operation().code())
                            .setPermissionType(acl.permission().code()));
        }
        return new HandlerReply.Now(new DescribeAclsResponseData().setResources(List.copyOf(resources.values())));
    }

    private HandlerReply create(CreateAclsRequestData request, RequestContext call) {
        List<AclCreationResult> results = new ArrayList<>();
        List<AclCreationResult> asked = new ArrayList<>();
        List<AclRule> acls = new ArrayList<>();
        for (AclCreation creation : request.creations()) {
            AclCreationResult result = new AclCreationResult();
            results.add(result);
            Optional<AclRule> acl = acl(creation);
            if (acl.isPresent()) {
                acls.add(acl.get());
                asked.add(result);
            } else {
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(UNKNOWN);
            }
        }
        return new HandlerReply.Later(admin.createAcls(acls, limits.adminTimeoutMs())
                .thenApply(response -> {
                    for (int i = 0; i < asked.size(); i++) {
                        AclCreationResult result = asked.get(i);
                        AdminHandling.report(
                                response.outcomes().get(i),
                                _ -> {},
                                (error, detail) ->
                                        result.setErrorCode(error.code()).setErrorMessage(detail));
                    }
                    return new HandlerReply.Now(new CreateAclsResponseData().setResults(results));
                }));
    }

    private static Optional<AclRule> acl(AclCreation creation) {
        Optional<ResourceType> type = WireCode.find(ResourceType.class, creation.resourceType());
        Optional<PatternType> pattern = WireCode.find(PatternType.class, creation.resourcePatternType());
        Optional<AclOperation> operation = WireCode.find(AclOperation.class, creation.operation());
        Optional<Permission> permission = WireCode.find(Permission.class, creation.permissionType());
        return type.isEmpty() || pattern.isEmpty() || operation.isEmpty() || permission.isEmpty()
                ? Optional.empty()
                : Optional.of(new AclRule(
                        new Resource(type.get(), creation.resourceName()),
                        pattern.get(),
                        creation.principal(),
                        creation.host(),
                        operation.get(),
                        permission.get()));
    }

    private HandlerReply delete(DeleteAclsRequestData request, RequestContext call) {
        List<DeleteAclsFilterResult> results = new ArrayList<>();
        List<DeleteAclsFilterResult> asked = new ArrayList<>();
        List<AclFilter> filters = new ArrayList<>();
        for (DeleteAclsFilter codes : request.filters()) {
            DeleteAclsFilterResult result = new DeleteAclsFilterResult().setErrorMessage(null);
            results.add(result);
            Optional<AclFilter> filter = new Codes(
                            codes.resourceTypeFilter(),
                            codes.resourceNameFilter(),
                            codes.patternTypeFilter(),
                            codes.principalFilter(),
                            codes.hostFilter(),
                            codes.operation(),
                            codes.permissionType())
                    .filter();
            if (filter.isPresent()) {
                filters.add(filter.get());
                asked.add(result);
            } else {
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(UNKNOWN);
            }
        }
        return new HandlerReply.Later(admin.deleteAcls(filters, false, limits.adminTimeoutMs())
                .thenApply(response -> {
                    // as in Kafka, an ACL is listed for each filter that matches it, not only for the first
                    List<AclRule> deleted = new ArrayList<>();
                    for (int i = 0; i < asked.size(); i++) {
                        DeleteAclsFilterResult result = asked.get(i);
                        AclFilter filter = filters.get(i);
                        AdminHandling.report(
                                response.outcomes().get(i),
                                acls -> {
                                    deleted.addAll(acls);
                                    deleted.stream()
                                            .filter(filter::matches)
                                            .forEach(
                                                    acl -> result.matchingAcls().add(matching(acl)));
                                },
                                (error, detail) ->
                                        result.setErrorCode(error.code()).setErrorMessage(detail));
                    }
                    return new HandlerReply.Now(new DeleteAclsResponseData().setFilterResults(results));
                }));
    }

    private static DeleteAclsMatchingAcl matching(AclRule acl) {
        return new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType(acl.resource().type().code())
                .setResourceName(acl.resource().name())
                .setPatternType(acl.pattern().code())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permission().code());
    }
}
