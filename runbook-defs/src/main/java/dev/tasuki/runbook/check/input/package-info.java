/** Checks inputs, arguments and triggers against their declarations. */
@NullMarked
package dev.tasuki.runbook.check.input;

import org.jspecify.annotations.NullMarked;
