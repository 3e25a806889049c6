/**
 * Runs runbook tests: the real interpreter on a simulated clock, with simulated handlers and
 * scripted responders.
 *
 * <p>Start at {@link dev.tasuki.testrunner.RunbookTestRunner}; the command is {@link
 * dev.tasuki.testrunner.RunbookTestApplication}. Test files are parsed in {@code
 * dev.tasuki.runbook.testing}.
 */
@NullMarked
package dev.tasuki.testrunner;

import org.jspecify.annotations.NullMarked;
