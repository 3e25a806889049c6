/** Says what a run would do and who would approve it, without starting it. */
@NullMarked
package dev.tasuki.starter.plan;

import org.jspecify.annotations.NullMarked;
