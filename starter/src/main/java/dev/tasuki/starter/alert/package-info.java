/**
 * Turns alerts into runs, and keeps what became of them. Enter by {@link
 * dev.tasuki.starter.alert.AlertEndpoint}. What a source sends is not known here.
 */
@NullMarked
package dev.tasuki.starter.alert;

import org.jspecify.annotations.NullMarked;
