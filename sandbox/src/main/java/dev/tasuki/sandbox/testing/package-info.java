/**
 * Runs the tests of runbooks: the real workflow on Temporal's server in this JVM, with time
 * skipped, handlers that simulate what a test has the targets answer, and responders who do what
 * the test has them do.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.testing.RunbookTestRunner}; the command is {@link
 * dev.tasuki.sandbox.testing.RunbookTestApplication}. What stands in a test's file is read in
 * {@code dev.tasuki.runbook.testing}.
 */
@NullMarked
package dev.tasuki.sandbox.testing;

import org.jspecify.annotations.NullMarked;
