/** The checks that inputs, parameters and triggers fit what takes them. */
@NullMarked
package dev.tasuki.runbook.check.input;

import org.jspecify.annotations.NullMarked;
