/** Checks and signs approvals, denials and commands, and passes them to the run. */
@NullMarked
package dev.tasuki.starter.decision;

import org.jspecify.annotations.NullMarked;
