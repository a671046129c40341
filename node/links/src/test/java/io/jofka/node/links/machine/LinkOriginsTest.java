package io.jofka.node.links.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.Origins;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkOriginsTest {
    private static LinkRow link(String source, boolean acls, LinkRow... ofSource) {
        Origins origins = LinkOrigins.of(List.of(ofSource));
        return LinkRow.newBuilder()
                .setSourceClusterId(source)
                .setAcls(acls)
                .setRegistry(!acls)
                .setOrigins(origins)
                .build();
    }

    @Test
    void onlyTheSameKindMakesACycle() {
        assertThat(LinkOrigins.returnsAcls(link("b", true, link("a", true)), "a"), is(true));
        assertThat(LinkOrigins.returnsAcls(link("b", true, link("a", false)), "a"), is(false));
        assertThat(LinkOrigins.returnsSchemas(link("b", false, link("a", false)), "a"), is(true));
        assertThat(LinkOrigins.returnsSchemas(link("b", true, link("a", false)), "a"), is(false));
    }

    @Test
    void aRingIsACycleAndAChainIsNot() {
        LinkRow fromC = link("c", true, link("b", true, link("a", true)));
        assertThat(LinkOrigins.of(List.of(fromC)).getAclsList(), contains("c", "a", "b"));
        assertThat(LinkOrigins.returnsAcls(fromC, "a"), is(true));
        assertThat(LinkOrigins.returnsAcls(fromC, "d"), is(false));
        assertThat(LinkOrigins.returnsAcls(link("c", true, link("b", false, link("a", true))), "a"), is(false));
    }

    @Test
    void idsStayAboveThoseOfASourceThatDoesNotFollow() {
        assertThat(LinkOrigins.mustReserve(link("b", true), "a", 3, 7), is(true));
        assertThat(LinkOrigins.mustReserve(link("b", true), "a", LinkOrigins.above(7), 900), is(false));
        assertThat(LinkOrigins.mustReserve(link("b", true), "a", LinkOrigins.above(7), 1_000_000), is(true));
        assertThat(LinkOrigins.mustReserve(link("b", true, link("a", false)), "a", 3, 1_000_003), is(false));
    }
}
