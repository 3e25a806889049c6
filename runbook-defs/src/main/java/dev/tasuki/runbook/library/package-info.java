/**
 * The runbooks of an installation: those in its folders or its reviewed bundle, and behind them the
 * ones that Tasuki ships.
 *
 * <p>Enter by {@link dev.tasuki.runbook.library.Library}; a bundle is read and written by {@link
 * dev.tasuki.runbook.library.BundleFile}. The shipped files are in {@code runbook-defs/library};
 * the build makes them resources below this package.
 */
@NullMarked
package dev.tasuki.runbook.library;

import org.jspecify.annotations.NullMarked;
