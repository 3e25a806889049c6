/** Tests of {@code dev.tasuki.runbook.parameter}. */
@NullMarked
package dev.tasuki.runbook.parameter;

import org.jspecify.annotations.NullMarked;
