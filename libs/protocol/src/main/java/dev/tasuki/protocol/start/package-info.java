/**
 * What tasuki.yml must provide before a run starts. The starter and {@code tasuki check} both ask
 * {@link dev.tasuki.protocol.start.StartRules}.
 */
@NullMarked
package dev.tasuki.protocol.start;

import org.jspecify.annotations.NullMarked;
