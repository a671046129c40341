package io.jofka.node.boot;

import io.jofka.node.boot.NodeAddresses.Advertised;
import io.jofka.node.metadata.NodeImage.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The line on standard output that says where a started node can be reached. Programs read its first three words. If a
 * container or proxy maps a port, they show the address on this machine, and the advertised addresses follow.
 */
final class ReadyLine {
    private ReadyLine() {}

    /**
     * @param scheme of REST: http or https
     * @param ownHost where this machine reaches its own listeners
     * @param listeners REST and Kafka first
     */
    static String of(String scheme, String ownHost, List<Advertised> listeners, double seconds) {
        String rest = scheme + "://" + localAddress(ownHost, listeners.get(0));
        String line = String.format(
                Locale.ROOT,
                "ready rest=%s kafka=%s in %.2f s; API page %s/openapi/ui",
                rest,
                localAddress(ownHost, listeners.get(1)),
                seconds,
                rest);
        boolean same = listeners.size() == 2 && listeners.stream().noneMatch(ReadyLine::isMapped);
        return same
                ? line
                : line + "; advertised "
                        + listeners.stream()
                                .map(each -> each.listener() + "=" + text(each.endpoint()))
                                .collect(Collectors.joining(" "));
    }

    private static boolean isMapped(Advertised listener) {
        return listener.endpoint().port() != listener.openPort();
    }

    /** Host and port at which this machine reaches a listener. */
    static String localAddress(String ownHost, Advertised listener) {
        return isMapped(listener) ? ownHost + ":" + listener.openPort() : text(listener.endpoint());
    }

    private static String text(Endpoint endpoint) {
        boolean bare = endpoint.host().contains(":") && !endpoint.host().startsWith("[");
        return (bare ? "[" + endpoint.host() + "]" : endpoint.host()) + ":" + endpoint.port();
    }
}
