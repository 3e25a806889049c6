/** Reviews on the in-JVM server. */
@NullMarked
package dev.tasuki.workflows.review;

import org.jspecify.annotations.NullMarked;
