/**
 * The settings of {@code tasuki run}, whose worker and starter serve one user and one run. Start
 * with {@link dev.tasuki.configuration.local.LocalRun}.
 */
@NullMarked
package dev.tasuki.configuration.local;

import org.jspecify.annotations.NullMarked;
