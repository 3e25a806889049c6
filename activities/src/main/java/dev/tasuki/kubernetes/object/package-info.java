/**
 * One object of any kind: where it stands, whether it may be touched, and how it is changed on the
 * condition that it is still the one that was read; and the hands that work on any kind.
 *
 * <p>Enter by a hand, or, to change an object from another room, by {@link
 * dev.tasuki.kubernetes.object.OneObject} in an {@link dev.tasuki.kubernetes.object.ObjectHand}. An
 * object that a runbook names is changed through here, or by a hand that asks {@link
 * dev.tasuki.kubernetes.object.ProtectedObjects} itself. What is true of one kind only does not
 * come in.
 */
@NullMarked
package dev.tasuki.kubernetes.object;

import org.jspecify.annotations.NullMarked;
