/**
 * Somebody installs Tasuki by {@code docs/start/install.md} or {@code deploy/README.md} alone, as
 * an ordinary user: from the archive, on a Temporal server and a cluster that Tasuki did not start.
 */
@NullMarked
package dev.tasuki.e2e.install;

import org.jspecify.annotations.NullMarked;
