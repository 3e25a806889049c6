/**
 * The harm that only logs show, other than server errors, and its causes. Start at {@link
 * dev.tasuki.diagnosis.rule.traffic.LoggedHarm}.
 */
@NullMarked
package dev.tasuki.diagnosis.rule.traffic;

import org.jspecify.annotations.NullMarked;
