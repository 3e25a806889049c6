/**
 * Decides whether a standing approval is in force, for workers and starters alike. Start at {@link
 * dev.tasuki.protocol.standing.StandingJudge}.
 */
@NullMarked
package dev.tasuki.protocol.standing;

import org.jspecify.annotations.NullMarked;
