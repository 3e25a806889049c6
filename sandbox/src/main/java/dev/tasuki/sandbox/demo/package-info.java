/**
 * The demo: a live recovery from alert to evidence in a sandbox, during which a worker is killed.
 *
 * <p>Start at {@link dev.tasuki.sandbox.demo.DemoApplication}. All counts are measured at the
 * fakes.
 */
@NullMarked
package dev.tasuki.sandbox.demo;

import org.jspecify.annotations.NullMarked;
