/**
 * Reads the files of a rendering from repositories, lays them out for a program, and remembers the
 * result. Start at {@code Source} and {@code StagedFiles}.
 */
@NullMarked
package dev.tasuki.activities.gitops.render.files;

import org.jspecify.annotations.NullMarked;
