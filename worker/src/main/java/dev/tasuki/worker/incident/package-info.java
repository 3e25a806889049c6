/** The activities of incident workflows, and how runs reach their incident. */
@NullMarked
package dev.tasuki.worker.incident;

import org.jspecify.annotations.NullMarked;
