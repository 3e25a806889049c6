/** What the hands of the typed AWS actions share. Begin at {@link AwsHand}. */
@NullMarked
package dev.tasuki.aws.action;

import org.jspecify.annotations.NullMarked;
