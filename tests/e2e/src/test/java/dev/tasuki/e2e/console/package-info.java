/** The web console: who gets in, what its pages show and do, and how they look in a browser. */
@NullMarked
package dev.tasuki.e2e.console;

import org.jspecify.annotations.NullMarked;
