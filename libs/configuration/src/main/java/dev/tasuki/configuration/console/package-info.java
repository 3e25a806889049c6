/** Links to the pages of the web console. */
@NullMarked
package dev.tasuki.configuration.console;

import org.jspecify.annotations.NullMarked;
