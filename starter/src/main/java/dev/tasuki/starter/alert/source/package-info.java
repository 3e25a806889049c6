/**
 * One class for each source of alerts: it reads a post into {@link
 * dev.tasuki.starter.alert.source.Alert}s. Enter by {@link
 * dev.tasuki.starter.alert.source.AlertSources}. Nothing here knows runs or Temporal.
 */
@NullMarked
package dev.tasuki.starter.alert.source;

import org.jspecify.annotations.NullMarked;
