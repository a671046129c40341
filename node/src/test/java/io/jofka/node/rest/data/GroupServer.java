package io.jofka.node.rest.data;

import io.jofka.node.groups.Groups;

/** The data path with groups. */
class GroupServer extends DataServer {
    final MemoryGroups groups;

    GroupServer() {
        this.groups = new MemoryGroups(images);
        Groups.serve(platform, extensions, groups);
    }

    /** Another node of the same cluster. */
    GroupServer(GroupServer other) {
        super(other);
        this.groups = other.groups;
        Groups.serve(platform, extensions, groups);
    }
}
