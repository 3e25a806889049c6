/** Reads and rotates Secrets, whose values stay in the worker. */
@NullMarked
package dev.tasuki.activities.kubernetes.secret;

import org.jspecify.annotations.NullMarked;
