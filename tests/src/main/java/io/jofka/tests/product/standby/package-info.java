/** The operator of a link between two sites. Start with {@link io.jofka.tests.product.standby.SiteLink}. */
@NullMarked
package io.jofka.tests.product.standby;

import org.jspecify.annotations.NullMarked;
