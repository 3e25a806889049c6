/**
 * Tests of runbooks: what stands in a file {@code ID.test.yaml}, read and checked against the
 * runbook that it tests. The types begin with RunbookTest, so that nobody takes them for JUnit
 * tests.
 *
 * <p>Enter by {@link dev.tasuki.runbook.testing.RunbookTestParser}. Nothing here runs anything.
 */
@NullMarked
package dev.tasuki.runbook.testing;

import org.jspecify.annotations.NullMarked;
