/**
 * Parses {@code ID.test.yaml} files and validates them against their runbooks. Type names start
 * with RunbookTest to distinguish them from JUnit tests.
 *
 * <p>Start at {@link dev.tasuki.runbook.testing.RunbookTestParser}. This package does not run the
 * tests.
 */
@NullMarked
package dev.tasuki.runbook.testing;

import org.jspecify.annotations.NullMarked;
