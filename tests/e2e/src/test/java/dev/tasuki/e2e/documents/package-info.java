/**
 * Runs the configuration that the documents show for other programs. {@link
 * dev.tasuki.e2e.documents.ShownConfiguration} lists every such block, and {@code
 * ShownConfigurationTest} fails for one that is not listed, or that no test uses.
 */
@NullMarked
package dev.tasuki.e2e.documents;

import org.jspecify.annotations.NullMarked;
