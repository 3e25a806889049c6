/**
 * What an action handler implements; start at {@link dev.tasuki.activity.ActionHandler}. The
 * package keeps its released name for own actions.
 */
@NullMarked
package dev.tasuki.activity;

import org.jspecify.annotations.NullMarked;
