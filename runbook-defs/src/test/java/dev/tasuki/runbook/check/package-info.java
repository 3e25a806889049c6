/** Tests of {@code dev.tasuki.runbook.check}. */
@NullMarked
package dev.tasuki.runbook.check;

import org.jspecify.annotations.NullMarked;
