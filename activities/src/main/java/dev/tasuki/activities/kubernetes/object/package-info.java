/**
 * One object of any kind: where it stands, whether it may be touched, and how it is changed on the
 * condition that it is still the one that was read; and the handlers that work on any kind.
 *
 * <p>Enter by a handler, or, to change an object from another package, by {@link
 * dev.tasuki.activities.kubernetes.object.OneObject} in an {@link
 * dev.tasuki.activities.kubernetes.object.ObjectHandler}. An object that a runbook names is changed
 * through here, or by a handler that asks {@link
 * dev.tasuki.activities.kubernetes.object.ProtectedObjects} itself. What is true of one kind only
 * does not come in.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.object;

import org.jspecify.annotations.NullMarked;
