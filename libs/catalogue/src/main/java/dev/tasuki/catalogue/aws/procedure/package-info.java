/**
 * Contracts of AWS actions that take several requests and wait for their end. Begin at {@link
 * GrowVolume}.
 */
@NullMarked
package dev.tasuki.catalogue.aws.procedure;

import org.jspecify.annotations.NullMarked;
