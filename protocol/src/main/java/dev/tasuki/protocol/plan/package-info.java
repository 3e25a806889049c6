/** The short plan of a runbook, which the starter answers and {@code describe} shows. */
@NullMarked
package dev.tasuki.protocol.plan;

import org.jspecify.annotations.NullMarked;
