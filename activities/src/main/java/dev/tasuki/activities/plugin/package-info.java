/**
 * Runs actions that are written against the SDK. {@link dev.tasuki.activities.plugin.LoadedPlugins}
 * loads the jars, and {@code SdkChangeHandler} protects a change.
 */
@NullMarked
package dev.tasuki.activities.plugin;

import org.jspecify.annotations.NullMarked;
