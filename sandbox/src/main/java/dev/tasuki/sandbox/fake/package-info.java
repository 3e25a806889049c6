/**
 * What the fakes of outside systems share: a loopback HTTP server, the log of what was changed, and
 * barriers that hold a request at the moment a test wants to kill something.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.fake.Barriers} and {@link
 * dev.tasuki.sandbox.fake.EffectLog}. Nothing of one system in particular comes in.
 */
@NullMarked
package dev.tasuki.sandbox.fake;

import org.jspecify.annotations.NullMarked;
