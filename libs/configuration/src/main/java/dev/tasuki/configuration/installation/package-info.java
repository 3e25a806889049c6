/**
 * Where the programs of Tasuki are on this machine, which release they are, how each is started as
 * a JVM of its own, and which ports are free for them.
 *
 * <p>Enter by {@link dev.tasuki.configuration.installation.Installation}. No application's class
 * comes in here: they are named, not loaded.
 */
@NullMarked
package dev.tasuki.configuration.installation;

import org.jspecify.annotations.NullMarked;
