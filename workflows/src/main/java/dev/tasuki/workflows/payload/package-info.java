/** How payloads reach Temporal: JSON, encryption, and the store for large values. */
@NullMarked
package dev.tasuki.workflows.payload;

import org.jspecify.annotations.NullMarked;
