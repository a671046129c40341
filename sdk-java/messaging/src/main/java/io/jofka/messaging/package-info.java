/** A connector for MicroProfile Reactive Messaging. Applications configure {@link io.jofka.messaging.JofkaConnector}. */
@NullMarked
package io.jofka.messaging;

import org.jspecify.annotations.NullMarked;
