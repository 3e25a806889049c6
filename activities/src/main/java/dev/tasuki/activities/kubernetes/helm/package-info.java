/**
 * The handlers that have helm work in a cluster: it runs in a Job, and here is read what it wrote.
 *
 * <p>Enter by a handler. Nothing of helm itself comes in.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.helm;

import org.jspecify.annotations.NullMarked;
