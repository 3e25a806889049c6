/**
 * Standing approvals, as users request, grant and read them. Start at {@link
 * dev.tasuki.starter.standing.StandingApprovals}.
 */
@NullMarked
package dev.tasuki.starter.standing;

import org.jspecify.annotations.NullMarked;
