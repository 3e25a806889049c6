/** Tests of the switches, on the in-JVM server. */
@NullMarked
package dev.tasuki.workflows.pause;

import org.jspecify.annotations.NullMarked;
