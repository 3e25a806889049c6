/** The search for runbooks, and the way from one runbook's form over its plan to a run. */
@NullMarked
package dev.tasuki.starter.console.runbook;

import org.jspecify.annotations.NullMarked;
