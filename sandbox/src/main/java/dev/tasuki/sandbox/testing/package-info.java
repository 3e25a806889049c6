/**
 * Runs runbook tests: the real workflow on an in-process Temporal server with time skipping,
 * simulated handlers and scripted responders.
 *
 * <p>Start at {@link dev.tasuki.sandbox.testing.RunbookTestRunner}; the command is {@link
 * dev.tasuki.sandbox.testing.RunbookTestApplication}. Test files are parsed in {@code
 * dev.tasuki.runbook.testing}.
 */
@NullMarked
package dev.tasuki.sandbox.testing;

import org.jspecify.annotations.NullMarked;
