/** What all operations of the REST Proxy's API share: media types, bodies, responses, errors and addresses. */
@NullMarked
package io.jofka.node.proxy.exchange;

import org.jspecify.annotations.NullMarked;
