/** What users fill in for held steps. */
@NullMarked
package dev.tasuki.runbook.input;

import org.jspecify.annotations.NullMarked;
