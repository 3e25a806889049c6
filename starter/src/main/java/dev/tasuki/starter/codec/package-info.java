/**
 * The codec server of Temporal's Web UI and command line. Begin with {@link
 * dev.tasuki.starter.codec.CodecRoute}.
 */
@NullMarked
package dev.tasuki.starter.codec;

import org.jspecify.annotations.NullMarked;
