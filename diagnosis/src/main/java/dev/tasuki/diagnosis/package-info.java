/** Names the cause of a failure by rules, which are pure functions of a snapshot of a cluster. */
@NullMarked
package dev.tasuki.diagnosis;

import org.jspecify.annotations.NullMarked;
