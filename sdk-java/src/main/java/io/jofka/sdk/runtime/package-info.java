/** Threads, timeouts and warnings, as all parts of the SDK use them. */
@NullMarked
package io.jofka.sdk.runtime;

import org.jspecify.annotations.NullMarked;
