/**
 * Where evidence and large values go: bytes under their digest.
 *
 * <p>Enter by {@link dev.tasuki.runs.payload.PayloadStore}. Nothing is ever changed or deleted
 * here, and nothing here knows what the bytes mean.
 */
@NullMarked
package dev.tasuki.runs.payload;

import org.jspecify.annotations.NullMarked;
