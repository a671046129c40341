package io.jofka.streams.run;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.run.TopicSetup.Layout;

/** What all tasks of a member share. */
record MemberContext(
        JofkaClient client,
        Producer<byte[], byte[]> producer,
        Plan plan,
        Layout layout,
        Settings settings,
        LocalRows rows,
        TaskReports reports) {
    /** Where rows are kept on this machine. */
    record LocalRows(StateDirectories directories, GlobalTables globals) {}

    StateDirectories directories() {
        return rows.directories();
    }

    GlobalTables globals() {
        return rows.globals();
    }
}
