/**
 * Brings a trouble about in a sandbox and has its runbook mend it, for the demo and for tests.
 * Begin with {@link dev.tasuki.sandbox.trouble.TroubleSandbox}.
 */
@NullMarked
package dev.tasuki.sandbox.trouble;

import org.jspecify.annotations.NullMarked;
