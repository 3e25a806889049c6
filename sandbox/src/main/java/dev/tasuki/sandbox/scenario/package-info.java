/**
 * Brings a failure about in a sandbox and has its runbook fix it, for the demo and for tests. Begin
 * with {@link dev.tasuki.sandbox.scenario.ScenarioSandbox}.
 */
@NullMarked
package dev.tasuki.sandbox.scenario;

import org.jspecify.annotations.NullMarked;
