/** Verifies CloudTrail's logs by their digests. */
@NullMarked
package dev.tasuki.activities.aws.action.trail;

import org.jspecify.annotations.NullMarked;
