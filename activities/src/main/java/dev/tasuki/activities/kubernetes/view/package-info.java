/**
 * What is given back of objects: flat, bounded, without credentials.
 *
 * <p>Enter by {@link dev.tasuki.activities.kubernetes.view.FlatObjects} for the records that
 * runbooks see, by {@link dev.tasuki.activities.kubernetes.view.Tree} to read any object, and by
 * {@link dev.tasuki.activities.kubernetes.view.AnswerLimits} and {@link
 * dev.tasuki.activities.kubernetes.view.FlatFields} for texts that somebody else has written. All
 * of it is pure: nothing that sends a request comes in.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.view;

import org.jspecify.annotations.NullMarked;
