/** Lists locks and their queues. */
@NullMarked
package dev.tasuki.starter.lock;

import org.jspecify.annotations.NullMarked;
