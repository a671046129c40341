package io.jofka.node.groups.rest.member;

import io.jofka.node.groups.Groups;
import io.jofka.node.records.DataServer;
import io.jofka.node.rest.data.exchange.DataLimits;

/** The data path with groups. */
public class GroupServer extends DataServer {
    public final MemoryGroups groups;

    public GroupServer() {
        this(DataLimits.defaults());
    }

    GroupServer(DataLimits limits) {
        super(limits);
        this.groups = new MemoryGroups(images);
        Groups.serve(platform, extensions, groups);
    }

    /** Another node of the same cluster. */
    public GroupServer(GroupServer other) {
        super(other);
        this.groups = other.groups;
        Groups.serve(platform, extensions, groups);
    }
}
