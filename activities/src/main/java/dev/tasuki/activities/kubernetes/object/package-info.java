/**
 * Locates, protects and changes objects of any kind, on the condition that they are unchanged since
 * they were read. Also holds the handlers that work on any kind.
 *
 * <p>Start at a handler. Other packages change objects through {@link
 * dev.tasuki.activities.kubernetes.object.OneObject} in an {@link
 * dev.tasuki.activities.kubernetes.object.ObjectHandler}; a handler that does not must check {@link
 * dev.tasuki.activities.kubernetes.object.ProtectedObjects} itself. Kind-specific logic belongs
 * elsewhere.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.object;

import org.jspecify.annotations.NullMarked;
