/**
 * Turns alerts into runs and records the outcomes. Start at {@link
 * dev.tasuki.starter.alert.AlertEndpoint}. Source-specific formats are handled elsewhere.
 */
@NullMarked
package dev.tasuki.starter.alert;

import org.jspecify.annotations.NullMarked;
