/**
 * The short plan of a runbook. {@link dev.tasuki.protocol.plan.PlanCard} says what every front end
 * shows of it.
 */
@NullMarked
package dev.tasuki.protocol.plan;

import org.jspecify.annotations.NullMarked;
