/**
 * Approvals that are given in advance, within bounds. Start at {@link
 * dev.tasuki.runs.standing.StandingTerms} for the bounds, and {@link
 * dev.tasuki.runs.standing.StandingApproval} for what can happen to one.
 */
@NullMarked
package dev.tasuki.runs.standing;

import org.jspecify.annotations.NullMarked;
