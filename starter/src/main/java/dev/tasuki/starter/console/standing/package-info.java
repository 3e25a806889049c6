/**
 * The pages of standing approvals. Start with {@link
 * dev.tasuki.starter.console.standing.StandingPageRoutes}.
 */
@NullMarked
package dev.tasuki.starter.console.standing;

import org.jspecify.annotations.NullMarked;
