/** What the build says of itself: which tests are slow, and whether the POM's versions run. */
@NullMarked
package dev.tasuki.e2e.build;

import org.jspecify.annotations.NullMarked;
