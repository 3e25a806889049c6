/** A whole night of one incident, from its alert to its signed report. */
@NullMarked
package dev.tasuki.e2e.night;

import org.jspecify.annotations.NullMarked;
