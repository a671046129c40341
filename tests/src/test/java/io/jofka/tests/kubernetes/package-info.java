/** The Helm chart and the Kustomize folders that are rendered from it. Start with {@link io.jofka.tests.kubernetes.Chart}. */
@NullMarked
package io.jofka.tests.kubernetes;

import org.jspecify.annotations.NullMarked;
