/**
 * What an action handler implements and is given. Start at {@link
 * dev.tasuki.activities.handler.ActionHandler}.
 */
@NullMarked
package dev.tasuki.activities.handler;

import org.jspecify.annotations.NullMarked;
