/** How long it takes to name the faulty commit in a large repository. */
@NullMarked
package dev.tasuki.bench.gitops;

import org.jspecify.annotations.NullMarked;
