/**
 * The SSH configuration of the user of {@code tasuki run}, and the hosts that a run has used. Start
 * with {@code UserSsh}.
 */
@NullMarked
package dev.tasuki.configuration.ssh;

import org.jspecify.annotations.NullMarked;
