/** The checks of expressions: scopes, types and optional values. */
@NullMarked
package dev.tasuki.runbook.check.expression;

import org.jspecify.annotations.NullMarked;
