/** What the handlers of the typed AWS actions share. Begin at {@link AwsHandler}. */
@NullMarked
package dev.tasuki.activities.aws.action;

import org.jspecify.annotations.NullMarked;
