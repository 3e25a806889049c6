/**
 * The contracts of the actions on the Git repositories that tasuki.yml declares. They change a
 * branch of the team only by merging a pull request.
 */
@NullMarked
package dev.tasuki.catalogue.git;

import org.jspecify.annotations.NullMarked;
