/**
 * The first installation: {@code init} writes it, {@code server} runs it, and {@code allow} lets it
 * make changes.
 */
@NullMarked
package dev.tasuki.cli.install;

import org.jspecify.annotations.NullMarked;
