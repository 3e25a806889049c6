/**
 * The annotation processor that checks actions and writes their contracts. It is not part of the
 * API. Start at {@link dev.tasuki.sdk.processor.ActionProcessor}.
 */
@NullMarked
package dev.tasuki.sdk.processor;

import org.jspecify.annotations.NullMarked;
