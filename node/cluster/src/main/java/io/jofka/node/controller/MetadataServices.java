package io.jofka.node.controller;

import io.jofka.node.metadata.EffectiveConfigs;

/** The services through which an API reads and changes the cluster's metadata. */
public record MetadataServices(
        MetadataImages images,
        EffectiveConfigs configs,
        TopicAdmin topics,
        ClusterAdmin cluster,
        QuorumAdmin quorum,
        AccessAdmin access,
        TableAdmin tables,
        RemoteCommits remoteCommits,
        RestoreSteps restoreSteps,
        MetadataHistory history) {}
