@NullMarked
package io.jofka.node.rest.pages;

import org.jspecify.annotations.NullMarked;
