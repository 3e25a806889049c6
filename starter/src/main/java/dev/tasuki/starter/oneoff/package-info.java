/**
 * Plans and starts one-off runs. Every front end calls {@link
 * dev.tasuki.starter.oneoff.OneOffRuns}.
 */
@NullMarked
package dev.tasuki.starter.oneoff;

import org.jspecify.annotations.NullMarked;
