/**
 * What the author of a plug-in needs first: {@link dev.tasuki.cli.plugin.SdkCommand} installs the
 * SDK, and {@link dev.tasuki.cli.plugin.PluginProject} writes a project that uses it.
 */
@NullMarked
package dev.tasuki.cli.plugin;

import org.jspecify.annotations.NullMarked;
