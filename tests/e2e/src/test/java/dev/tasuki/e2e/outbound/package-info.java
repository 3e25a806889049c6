/** A company's network for tests: a real proxy, a private authority, and a closed namespace. */
@NullMarked
package dev.tasuki.e2e.outbound;

import org.jspecify.annotations.NullMarked;
