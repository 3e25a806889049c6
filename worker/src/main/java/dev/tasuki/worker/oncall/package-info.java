/** How a worker follows the on-call board, and fills it from PagerDuty. */
@NullMarked
package dev.tasuki.worker.oncall;

import org.jspecify.annotations.NullMarked;
