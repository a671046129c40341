/**
 * The {@code where} expressions of searches; start at {@code WhereExpression}. The CEL library parses and checks them and supplies
 * the functions. {@code ExpressionPlanner} replaces its interpreter, which does not limit time or memory, walks a whole list on
 * each access, and fills three stack traces for each record that lacks a field.
 */
@NullMarked
package io.jofka.node.records.expression;

import org.jspecify.annotations.NullMarked;
