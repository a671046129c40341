package io.jofka.node.admin.kafka;

import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * UpdateFeatures: feature levels are fixed. An update to the current level succeeds without effect; any other is
 * rejected.
 */
record UpdateFeaturesHandler(Map<String, Short> levels) {
    /** From this version, a response has no results for single features (KIP-1022). */
    private static final short NO_RESULTS = 2;

    /** Features of Kafka that are off here. */
    private static final Set<String> OFF = Set.of("kraft.version", "eligible.leader.replicas.version");

    HandlerReply handle(UpdateFeaturesRequestData request, RequestContext call) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        for (FeatureUpdateKey update : request.featureUpdates()) {
            Optional<String> problem = problem(update);
            if (problem.isPresent()) {
                return new HandlerReply.Now(new UpdateFeaturesResponseData()
                        .setErrorCode(Errors.INVALID_UPDATE_VERSION.code())
                        .setErrorMessage(problem.get()));
            }
            if (call.version() < NO_RESULTS) {
                response.results()
                        .add(new UpdatableFeatureResult()
                                .setFeature(update.feature())
                                .setErrorMessage("The feature is at this level."));
            }
        }
        return new HandlerReply.Now(response);
    }

    private Optional<String> problem(FeatureUpdateKey update) {
        if (!levels.containsKey(update.feature()) && !OFF.contains(update.feature())) {
            return Optional.of("There is no feature '" + update.feature() + "'.");
        }
        if (UpgradeType.fromCode(update.upgradeType()) == UpgradeType.UNKNOWN) {
            return Optional.of(update.upgradeType() + " is not an upgrade type.");
        }
        short level = levels.getOrDefault(update.feature(), (short) 0);
        return update.maxVersionLevel() == level
                ? Optional.empty()
                : Optional.of("Feature " + update.feature() + " is at level " + level + " and cannot be changed to "
                        + update.maxVersionLevel() + ".");
    }
}
