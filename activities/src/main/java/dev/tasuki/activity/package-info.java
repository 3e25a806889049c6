/**
 * How hands are called: dispatch, fencing, heartbeats, and the one place where failures are mapped.
 *
 * <p>A hand is a {@link dev.tasuki.activity.ReadingHand}, or a {@link
 * dev.tasuki.activity.PreparingHand} if it changes something. Calls enter by {@link
 * dev.tasuki.activity.HandsActivity}. No client of any system comes in; those stand in packages of
 * their own.
 */
@NullMarked
package dev.tasuki.activity;

import org.jspecify.annotations.NullMarked;
