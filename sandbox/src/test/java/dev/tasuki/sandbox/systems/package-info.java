/**
 * The hands for named systems, on real servers and on stand-ins. Enter by {@code SystemsFixture}.
 */
@NullMarked
package dev.tasuki.sandbox.systems;

import org.jspecify.annotations.NullMarked;
