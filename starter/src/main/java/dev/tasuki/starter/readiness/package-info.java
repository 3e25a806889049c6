/**
 * Checks runbooks nightly, and notifies users of those that would fail. Start at {@link
 * dev.tasuki.starter.readiness.NightlyChecks}.
 */
@NullMarked
package dev.tasuki.starter.readiness;

import org.jspecify.annotations.NullMarked;
