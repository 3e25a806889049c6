/**
 * Runs scripts as the user of {@code tasuki run}: on that machine ({@code LocalPlaces}), or through
 * the user's own ssh ({@code UserSshPlaces}).
 */
@NullMarked
package dev.tasuki.activities.script.local;

import org.jspecify.annotations.NullMarked;
