/**
 * The section {@code plugins} of tasuki.yml, and the contracts in the jars of its folder. Nothing
 * here loads a plug-in's code. Start at {@link dev.tasuki.configuration.plugin.OwnActions}.
 */
@NullMarked
package dev.tasuki.configuration.plugin;

import org.jspecify.annotations.NullMarked;
