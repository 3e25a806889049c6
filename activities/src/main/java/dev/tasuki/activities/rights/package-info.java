/**
 * Tells the approvers of a one-off run which rights its steps lack, or that this is not known.
 *
 * <p>Start at {@link dev.tasuki.activities.rights.RightsWarnings}. It asks about the permissions
 * that an action's contract lists, so a new action needs nothing here.
 */
@NullMarked
package dev.tasuki.activities.rights;

import org.jspecify.annotations.NullMarked;
