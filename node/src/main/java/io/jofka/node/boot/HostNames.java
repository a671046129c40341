package io.jofka.node.boot;

import io.jofka.node.rest.AllowedHosts;
import io.jofka.node.rest.AllowedHosts.Others;
import io.jofka.node.rest.RestConfig;
import io.jofka.node.settings.Settings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides by which names the REST port may be called. */
final class HostNames {
    /** A pod, its headless service and its namespace. The service for clients has the same name without the suffix. */
    private static final Pattern POD = Pattern.compile(
            "(?<pod>[^.]+)\\.(?<nodes>(?<service>[^.]+?)(-nodes)?)\\.(?<namespace>[^.]+)\\.svc(\\..+)?");

    private HostNames() {}

    /** @param listed the names that the operator has added */
    static AllowedHosts allowed(Settings settings, String advertisedHost, Set<String> listed) {
        Set<String> names = new HashSet<>(listed);
        names.addAll(RestConfig.loopbackHosts());
        names.add(settings.text("server.address"));
        names.add(advertisedHost);
        names.addAll(shortNames(advertisedHost));
        String outside = settings.text("jofka.kafka.outside");
        if (!outside.isEmpty()) {
            names.add(outside.replace("{node}", settings.text("server.node-id")));
        }
        if (NodeConfigFactory.loopback(settings)) {
            return new AllowedHosts(names, Others.NONE);
        }
        return new AllowedHosts(names, listed.isEmpty() && stopsForeignPages(settings) ? Others.ALL : Others.PRIVATE);
    }

    /** A foreign page has no login, and a browser rejects the node's certificate for its name. */
    private static boolean stopsForeignPages(Settings settings) {
        return !settings.text("jofka.tls.dir").isEmpty()
                || (AccessSettings.requiresLoginByDefault(settings)
                        && !AccessSettings.policy(settings).allowAnonymous());
    }

    /** What the search domains of Kubernetes complete to the names of this pod and its services. */
    private static List<String> shortNames(String advertisedHost) {
        Matcher name = POD.matcher(advertisedHost);
        if (!name.matches()) {
            return List.of();
        }
        String pod = name.group("pod") + "." + name.group("nodes");
        String namespace = "." + name.group("namespace");
        return List.of(pod, pod + namespace, name.group("nodes") + namespace, name.group("service") + namespace);
    }
}
