/** Tests of {@code dev.tasuki.runbook.expression}. */
@NullMarked
package dev.tasuki.runbook.expression;

import org.jspecify.annotations.NullMarked;
