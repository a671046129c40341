@NullMarked
package io.jofka.node.groups.rest.member;

import org.jspecify.annotations.NullMarked;
