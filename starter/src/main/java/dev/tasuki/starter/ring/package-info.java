/** Runs a runbook on a ring of targets, in waves. */
@NullMarked
package dev.tasuki.starter.ring;

import org.jspecify.annotations.NullMarked;
