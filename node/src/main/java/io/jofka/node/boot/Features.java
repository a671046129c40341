package io.jofka.node.boot;

import io.jofka.node.admin.Admin;
import io.jofka.node.groups.Groups;
import io.jofka.node.records.Records;
import io.jofka.node.server.FeatureType;
import io.jofka.node.transactions.Transactions;
import java.util.List;

/** The features of a node. Each may use those before it. */
final class Features {
    static final List<FeatureType> ALL = List.of(Records.TYPE, Admin.TYPE, Groups.TYPE, Transactions.TYPE);

    private Features() {}
}
