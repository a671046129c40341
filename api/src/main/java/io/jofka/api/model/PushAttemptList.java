package io.jofka.api.model;

import java.util.List;

/** The recent requests to a webhook, newest first. */
public record PushAttemptList(List<PushAttempt> items) {}
