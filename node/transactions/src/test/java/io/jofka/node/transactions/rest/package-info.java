@NullMarked
package io.jofka.node.transactions.rest;

import org.jspecify.annotations.NullMarked;
