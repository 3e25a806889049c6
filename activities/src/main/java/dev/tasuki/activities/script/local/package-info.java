/**
 * Runs scripts on the machine of {@code tasuki run}, as its user. Start with {@code LocalPlaces}.
 */
@NullMarked
package dev.tasuki.activities.script.local;

import org.jspecify.annotations.NullMarked;
