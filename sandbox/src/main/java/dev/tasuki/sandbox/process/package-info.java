/** The servers and applications that a sandbox starts as child processes. */
@NullMarked
package dev.tasuki.sandbox.process;

import org.jspecify.annotations.NullMarked;
