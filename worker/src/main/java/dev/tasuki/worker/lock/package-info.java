/** The activities that ask for a lock and watch its holder. */
@NullMarked
package dev.tasuki.worker.lock;

import org.jspecify.annotations.NullMarked;
