/** Whole runs whose scripts are interrupted on real OpenSSH servers. */
@NullMarked
package dev.tasuki.e2e.hosts;

import org.jspecify.annotations.NullMarked;
