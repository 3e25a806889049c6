/** Reads that find what uses a Secret, a claim, an image, a variable or an old node. */
@NullMarked
package dev.tasuki.catalogue.kubernetes.usage;

import org.jspecify.annotations.NullMarked;
