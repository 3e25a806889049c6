/**
 * Tests of the machine, without a server: a driver simulates the world and records what was done.
 */
@NullMarked
package dev.tasuki.workflows.interpreter;

import org.jspecify.annotations.NullMarked;
