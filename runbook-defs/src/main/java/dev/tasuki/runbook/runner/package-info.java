/**
 * What runbooks need from the runners of tasuki.yml, found without running them. Start with {@link
 * dev.tasuki.runbook.runner.RunnerCalls}.
 */
@NullMarked
package dev.tasuki.runbook.runner;

import org.jspecify.annotations.NullMarked;
