/** The feature of idempotent and transactional producers. */
@NullMarked
package io.jofka.node.transactions;

import org.jspecify.annotations.NullMarked;
