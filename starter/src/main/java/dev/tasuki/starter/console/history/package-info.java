/** Past runs and what members did, with charts, and the evidence to download. */
@NullMarked
package dev.tasuki.starter.console.history;

import org.jspecify.annotations.NullMarked;
