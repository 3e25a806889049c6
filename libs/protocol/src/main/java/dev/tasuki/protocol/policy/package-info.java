/**
 * What the configured policy says of a gate: pure, so that the plan shows users the same answer
 * that the run will get.
 *
 * <p>Enter by {@link dev.tasuki.protocol.policy.GatePolicies}. No clock, no network.
 */
@NullMarked
package dev.tasuki.protocol.policy;

import org.jspecify.annotations.NullMarked;
