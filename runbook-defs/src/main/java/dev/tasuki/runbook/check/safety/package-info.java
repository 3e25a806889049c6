/** The checks that keep changes safe: gates, locks, premises, undo and verification. */
@NullMarked
package dev.tasuki.runbook.check.safety;

import org.jspecify.annotations.NullMarked;
