/** The typed AWS actions on moto and the stand-in. Begin at {@link InterruptedAwsActionsIT}. */
@NullMarked
package dev.tasuki.sandbox.awsaction;

import org.jspecify.annotations.NullMarked;
