/**
 * The commands for standing approvals. Start with {@link dev.tasuki.cli.standing.StandingCommand}.
 */
@NullMarked
package dev.tasuki.cli.standing;

import org.jspecify.annotations.NullMarked;
